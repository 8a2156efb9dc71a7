package io.github.kafkak3s.brokers.local.secure;

import io.github.kafkak3s.core.kafka.PrincipalRules;
import io.github.kafkak3s.lint.rules.network.NodeCertificates;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** Chooses the subject for a Kafka node's test certificate. */
record CertificateSubjectChooser(ManifestModel bundle) {
  /**
   * A certificate subject and the reason for choosing it.
   *
   * @param name the distinguished name
   * @param reason the reason, for the report
   */
  record Subject(X500Principal name, String reason) {}

  /**
   * Returns the subject for a Kafka node's certificate. In order of preference, this is the subject
   * of the bundle's Certificate, a subject that maps to a super user, or any subject that the
   * mapping rules accept.
   *
   * @param listeners the Kafka node's listeners
   * @param superUsers the super user names; empty if no authorizer is configured
   */
  Subject chooseSubject(KafkaNode node, List<ListenerSecurity> listeners, List<String> superUsers) {
    Optional<Subject> written = subjectFromCertificateResource(node);
    if (written.isPresent()) {
      return written.get();
    }
    Optional<ListenerSecurity> peers = Stream.of(
            ListenerSecurity.PeerType.BROKERS, ListenerSecurity.PeerType.CONTROLLERS)
        .flatMap(use -> listeners.stream().filter(listener -> listener.use() == use))
        .filter(ListenerSecurity::acceptsClientCertificate)
        .findFirst();
    if (peers.isPresent()) {
      PrincipalRules rules = peers.get().principalMappingRules();
      for (String user : superUsers) {
        Optional<X500Principal> subject = rules.findSubjectMappedTo(user);
        if (subject.isPresent()) {
          return new Subject(
              subject.get(),
              "this subject is assumed, because ssl.principal.mapping.rules and super.users"
                  + " make it the super user "
                  + user);
        }
      }
      Optional<X500Principal> subject =
          rules.findSubjectContaining(Authorization.DEFAULT_BROKER_PRINCIPAL);
      if (subject.isPresent()) {
        return new Subject(
            subject.get(),
            "this subject is assumed, because ssl.principal.mapping.rules accept it");
      }
    }
    return new Subject(
        new X500Principal("CN=" + Authorization.DEFAULT_BROKER_PRINCIPAL),
        "this subject is arbitrary, because no setting depends on it");
  }

  private Optional<Subject> subjectFromCertificateResource(KafkaNode node) {
    return NodeCertificates.findServerCertificates(bundle, node).stream()
        .flatMap(object -> NodeCertificates.parseSubject(object)
            .map(name -> new Subject(name, "the subject of " + object.displayName()))
            .stream())
        .findFirst();
  }
}
