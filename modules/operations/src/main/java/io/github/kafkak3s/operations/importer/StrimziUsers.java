package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Converts Strimzi {@code KafkaUser} resources to kafka.yaml users. */
final class StrimziUsers {
  /**
   * Matches plain user names. A super user that does not match is a certificate subject with no
   * KafkaUser resource.
   */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._@-]*");

  private final ConsumedFields source;

  StrimziUsers(ConsumedFields source) {
    this.source = source;
  }

  /**
   * Returns the kafka.yaml fields of each user, keyed by user name.
   *
   * @param authentication the {@code authentication} value in kafka.yaml
   * @param authorization the authorization section of the {@code Kafka} resource; null if it has
   *     none, so that all clients have full access
   */
  Map<String, Map<String, Object>> read(
      String authentication, YamlNode authorization, List<K8sObject> users) {
    Map<String, Map<String, Object>> all = new LinkedHashMap<>();
    for (K8sObject user : users) {
      Map<String, Object> fields = new LinkedHashMap<>();
      String type = user.node().textAt("spec", "authentication", "type");
      if (StrimziListeners.toAuthentication(type).filter(authentication::equals).isPresent()) {
        source.consume(user.node(), "spec", "authentication", "type");
      }
      if (authorization == null) {
        fields.put("superUser", true);
      } else {
        source.consumeMatching(user.node(), "spec/authorization/type=simple");
        user.node().itemsAt("spec", "authorization", "acls").forEach(acl -> addAcl(acl, fields));
        UserAcls.addEmptyGroupsIfAbsent(fields);
      }
      Map<String, Object> quotas = new LinkedHashMap<>();
      source
          .consumeStringMap(user.node(), "spec", "quotas")
          .forEach((name, value) ->
              quotas.put(UserAcls.splitCamelCase(name, "_"), KafkaYamlComposer.parseScalar(value)));
      if (!quotas.isEmpty()) {
        fields.put("quotas", quotas);
      }
      all.put(user.name(), fields);
    }
    if (authorization != null) {
      for (YamlNode superUser : authorization.itemsAt("superUsers")) {
        String name = UserAcls.userNameOf(superUser.textAt());
        if (NAME.matcher(name).matches()) {
          source.consume(superUser);
          all.computeIfAbsent(name, each -> new LinkedHashMap<>()).put("superUser", true);
        }
      }
    }
    return all;
  }

  private void addAcl(YamlNode acl, Map<String, Object> fields) {
    String resource = UserAcls.splitCamelCase(source.consumeText(acl, "resource", "type"), "-");
    String name = source.consumeText(acl, "resource", "name");
    String pattern =
        source.consumeText(acl, "resource", "patternType").equals("prefix") ? name + "*" : name;
    List<String> operations = new ArrayList<>();
    acl.itemsAt("operations")
        .forEach(each -> operations.add(UserAcls.splitCamelCase(source.consumeText(each), "-")));
    // Also read the singular "operation" field, which is the only form that Strimzi supports before
    // 0.32.
    String single = source.consumeText(acl, "operation");
    if (!single.isEmpty()) {
      operations.add(UserAcls.splitCamelCase(single, "-"));
    }
    boolean isDenied = source.consumeText(acl, "type").equals("deny");
    UserAcls.addAcl(
        resource, pattern, operations, isDenied, source.consumeText(acl, "host"), fields);
  }
}
