package io.github.kafkak3s.lint;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lists the security exposures of a bundle, such as plaintext listeners. Applying a help text must
 * not add any.
 */
final class SecurityExposures {
  private SecurityExposures() {}

  static Set<String> of(RuleCase ruleCase) {
    ManifestModel bundle = Bundles.parse(ruleCase.texts(), ruleCase.context()).bundle();
    Set<String> open = new TreeSet<>();
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      String name = node.podName();
      for (NodeListener listener : node.listeners()) {
        String protocol = listener.protocol().map(Enum::name).orElse("");
        if (protocol.endsWith("PLAINTEXT")) {
          open.add(protocol + " at " + listener.bindAddress().port() + " of " + name);
        }
      }
      if (new AuthorizerSettings(node.declaredConfig()).hasAnonymousSuperUser()) {
        open.add("anonymous super user: " + name);
      }
      if (node.declaredConfig().value("authorizer.class.name").isEmpty()) {
        open.add("no authorizer: " + name);
      }
      if (node.declaredConfig().booleanValue("allow.everyone.if.no.acl.found").orElse(false)) {
        open.add("everyone without ACLs: " + name);
      }
      if (bundle.policiesOf(node.workload()).isEmpty()) {
        open.add("no NetworkPolicy: " + name);
      }
    }
    for (Service service : bundle.services()) {
      if (service.type().equals("NodePort") || service.type().equals("LoadBalancer")) {
        open.add("from outside: " + service.name());
      }
    }
    return open;
  }
}
