package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code status} after an external listener was added to a cluster with TLS. */
class CertificateHostsTest {
  @ParameterizedTest
  @CsvSource({"*.kafka.kafka.svc.cluster.local, 1", "other.example.com, 1", "*.kafka.example.com, 0"
  })
  void warnsUnlessCertificateHasTheExternalNames(String name, int warnings) throws Exception {
    TlsIdentity identity = CertificateAuthority.createForCluster("kafka")
        .issue(new X500Principal("CN=kafka"), List.of(name), List.of());

    List<Problem> problems = SimulatedStates.problemsOf(
        "routed", "pem: |\n" + TlsIdentity.toPem(identity.chain().get(0)).indent(2));

    assertEquals(
        warnings,
        problems.stream()
            .filter(each -> each.cause().contains("is not valid for"))
            .count(),
        problems::toString);
  }
}
