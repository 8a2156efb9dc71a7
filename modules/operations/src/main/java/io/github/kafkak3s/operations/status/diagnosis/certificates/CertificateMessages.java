package io.github.kafkak3s.operations.status.diagnosis.certificates;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;

/** The messages about certificates and their issuers. */
final class CertificateMessages {
  private CertificateMessages() {}

  static Problem changedCa(String changeTime, String warningEnd) {
    return Problem.warning("The CA of Kafka changed on " + changeTime
            + ". Clients that trust only the previous CA cannot open connections")
        .withHelp(
            "give the new CA to each client and restart the client, even if it is still"
                + " connected",
            "follow docs/cert-manager.md, \"Recover from a changed CA\". This warning is"
                + " shown until " + warningEnd)
        .withRule("KK5020");
  }

  static Problem shortLivedCa(String subject, String expiry) {
    return Problem.warning("The CA " + subject + " expires on " + expiry
            + ". Clients cannot connect once it has expired, or once cert-manager has"
            + " renewed it with a new key")
        .withHelp("in the cert-manager Certificate that defines the CA, set duration to"
            + " \"87600h\" (ten years) and privateKey.rotationPolicy to \"Never\""
            + " (docs/cert-manager.md, \"Extend a short-lived CA\")")
        .withRule("KK5020");
  }

  static Problem noCertManager(StatusContext context, String certificate) {
    return Problem.error(
            "cert-manager is not installed, so Certificate " + certificate + " cannot be created")
        .withSteps(
            "install cert-manager and create the issuer (docs/cert-manager.md, \"Create a CA\")",
            "apply the manifests again: " + context.applyCommand())
        .withRule("KK1002");
  }

  static Problem certManagerDown(String certificate) {
    return Problem.error("cert-manager has not processed Certificate " + certificate)
        .withHelp("check that cert-manager is running: kubectl get pods --all-namespaces -l"
            + " app.kubernetes.io/name=cert-manager")
        .withRule("KK1002");
  }

  static Problem missingIssuer(
      StatusContext context, String kind, String issuer, String certificate) {
    return Problem.error(kind + " " + issuer + " does not exist, so Certificate " + certificate
            + " is not issued")
        .withHelp(
            "create the issuer (docs/cert-manager.md, \"Create a CA\"), or correct its"
                + " name and kind in the Certificate",
            "to list the existing issuers, run "
                + context.kubectlCommand("get issuers,clusterissuers"))
        .withRule("KK1002")
        .withQuotedValues(kind, issuer, certificate);
  }

  static Problem issuerNotReady(
      StatusContext context, String kind, String issuer, String certificate) {
    return Problem.error(
            kind + " " + issuer + " is not ready, so Certificate " + certificate + " is not issued")
        .withHelp(
            "look up the issuer's error: "
                + context.kubectlCommand("describe " + kind + " " + issuer),
            "fix that error. Then cert-manager issues the certificate by itself")
        .withRule("KK1002")
        .withQuotedValues(kind, issuer, certificate);
  }

  static Problem requestNotApproved(StatusContext context, String request, String certificate) {
    return Problem.error("CertificateRequest " + request + " is not approved, so Certificate "
            + certificate + " is not issued")
        .withHelp(
            "allow the request in the approval policy of cert-manager",
            "if the request was already denied, make a new request: cmctl renew -n "
                + context.committed().namespace() + " " + certificate)
        .withRule("KK1002");
  }

  static Problem requestFailed(StatusContext context, String request, String certificate) {
    return Problem.error("The issuer rejects CertificateRequest " + request + ", so Certificate "
            + certificate + " is not issued")
        .withHelp(
            "change the issuer so that it accepts the request (docs/cert-manager.md,"
                + " \"Other issuers\")",
            "it can take cert-manager an hour or more to retry. To retry now, run cmctl"
                + " renew -n " + context.committed().namespace() + " " + certificate)
        .withRule("KK1002");
  }

  static Problem requestPending(StatusContext context, String request, String certificate) {
    return Problem.error("The issuer has not signed CertificateRequest " + request
            + ", so Certificate " + certificate + " is not issued")
        .withHelp("check that the issuer exists and that its controller is running: "
            + context.kubectlCommand("describe certificaterequest " + request))
        .withRule("KK1002");
  }

  static Problem refusedCertificate(
      StatusContext context, String secret, String reason, String expiry) {
    Advice advice = new Advice(context);
    return Problem.error("Kafka refuses the certificate in Secret " + secret + ": " + reason)
        .withEffect("will keep using the previous certificate, which " + expiry)
        .withHelp(
            "do not delete any pod yet, because a new pod cannot fall back to the"
                + " previous certificate",
            "correct the Secret (docs/security.md, \"Certificate renewal\")",
            advice.refreshSecret())
        .withRule("KK5020");
  }

  static Problem olderCertificate(StatusContext context) {
    Advice advice = new Advice(context);
    return Problem.warning("Kafka uses an older certificate than the certificate in its Secret")
        .withEffect("cannot use the renewed certificate without a restart")
        .withHelp(
            "the pods must restart before the older certificate expires",
            advice.loadRenewedCertificate())
        .withRule("KK5020")
        .withTraits(Trait.EDITS_MANIFESTS);
  }

  static Problem changedSecret(StatusContext context) {
    return Problem.warning("A TLS Secret has changed since Kafka read it")
        .withEffect("will use the previous certificate and CAs until a restart")
        .withHelp(
            context.committed().restartsAfterRenewal()
                ? "wait if a certificate was renewed, because the restarter loads it. A change of only ca.crt needs the next step"
                : "",
            new Advice(context).restartAllPods())
        .withRule("KK5020")
        .withTraits(Trait.EDITS_MANIFESTS);
  }

  static Problem expiringCertificate(StatusContext context, String expiry) {
    Advice advice = new Advice(context);
    return Problem.warning("The certificate of Kafka expires on " + expiry)
        .withSteps(
            "renew the certificate (docs/security.md, \"Certificate renewal\")",
            advice.loadRenewedCertificate())
        .withRule("KK5020")
        .withTraits(Trait.EDITS_MANIFESTS);
  }

  static Problem expiredCertificate(String expiry, String help) {
    return Problem.error("The certificate of Kafka expired on " + expiry)
        .withHelp(help)
        .withRule("KK5020");
  }

  static Problem expiringInPods(
      StatusContext context, String expiry, String certificate, String renewal) {
    Advice advice = new Advice(context);
    return Problem.warning("Kafka still uses an old certificate that expires around " + expiry)
        .withEffect(
            "must be restarted to load " + certificate + ", which was renewed on " + renewal)
        .withHelp(advice.loadRenewedCertificate())
        .withRule("KK5020")
        .withTraits(Trait.EDITS_MANIFESTS);
  }

  static Problem expiredInPods(
      String expiry, String certificate, String renewal, String restartAdvice) {
    return Problem.error("Kafka still uses an old certificate that expired around " + expiry)
        .withEffect(
            "must be restarted to load " + certificate + ", which was renewed on " + renewal)
        .withHelp(restartAdvice)
        .withRule("KK5020");
  }
}
