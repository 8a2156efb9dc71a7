package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.status.model.ProvisionerReport;
import io.github.kafkak3s.provision.changes.PassResult;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the status goal understands the report that the provisioner writes. */
class ReportFormatTest {
  private static final String MESSAGE = "a \"quoted\" back\\slash,\nsüß";

  @TempDir
  Path directory;

  @ParameterizedTest
  @EnumSource(value = ProvisionerReport.Code.class, names = "OTHER", mode = EnumSource.Mode.EXCLUDE)
  void statusReadsEveryCodeThatItHandles(ProvisionerReport.Code code) throws IOException {
    Unapplied written =
        new Unapplied(Subject.user("shop"), Unapplied.Code.valueOf(code.name()), MESSAGE, true);
    new ReportDirectory(directory).publish(new PassResult(List.of(written), false));

    ProvisionerReport report = ProvisionerReport.parse(
            Files.readString(directory.resolve("report.json")))
        .orElseThrow();
    ProvisionerReport.Item read = report.items().get(0);
    assertEquals(code, read.code());
    assertEquals(written.state().name(), read.state().name());
    assertEquals(ProvisionerReport.Kind.USER, read.kind());
    assertEquals(MESSAGE, read.message());
    assertEquals(Optional.of(report.time()), read.since());
    assertTrue(read.isRevocation());
  }
}
