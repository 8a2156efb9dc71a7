package io.github.kafkak3s.access;

import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The changes that an administrator makes to a user with Kafka's tools, on a single broker. */
public record ManualChanges(Admin admin, String user) {
  private static final String QUOTA = "producer_byte_rate";

  public void deny() throws Exception {
    create(acl(AclPermissionType.DENY, AclOperation.ALL, "*", PatternType.LITERAL));
  }

  public void liftDeny() throws Exception {
    delete(acl(AclPermissionType.DENY, AclOperation.ALL, "*", PatternType.LITERAL));
  }

  /** Replaces the permission to write to a prefix with the permission to write to one topic. */
  public void narrow(String prefix, String topic) throws Exception {
    delete(acl(AclPermissionType.ALLOW, AclOperation.WRITE, prefix, PatternType.PREFIXED));
    create(acl(AclPermissionType.ALLOW, AclOperation.WRITE, topic, PatternType.LITERAL));
  }

  public void setPassword(String password) throws Exception {
    ScramCredentialInfo info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
    admin
        .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, info, password)))
        .all()
        .get();
    awaitBroker();
  }

  public void deletePassword() throws Exception {
    admin
        .alterUserScramCredentials(
            List.of(new UserScramCredentialDeletion(user, ScramMechanism.SCRAM_SHA_512)))
        .all()
        .get();
    awaitBroker();
  }

  public void setProducerQuota(double rate) throws Exception {
    admin
        .alterClientQuotas(List.of(new ClientQuotaAlteration(
            entity(), List.of(new ClientQuotaAlteration.Op(QUOTA, rate)))))
        .all()
        .get();
    awaitBroker();
  }

  public Optional<Double> producerQuota() throws Exception {
    return Optional.ofNullable(
            admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().get(entity()))
        .map(quotas -> quotas.get(QUOTA));
  }

  /** Waits until the broker has all earlier changes, which it applies in order. */
  public void awaitBroker() throws Exception {
    // The authorizer gets a batch of changes after the queries do, so this takes two batches.
    for (int batch = 0; batch < 2; batch++) {
      Memory memory = Memory.read(admin);
      memory.put(Fact.KNOWN, "test", UUID.randomUUID().toString());
      memory.save();
    }
  }

  private ClientQuotaEntity entity() {
    return new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, user));
  }

  private void create(AclBinding acl) throws Exception {
    admin.createAcls(List.of(acl)).all().get();
    awaitBroker();
  }

  private void delete(AclBinding acl) throws Exception {
    admin.deleteAcls(List.of(acl.toFilter())).all().get();
    awaitBroker();
  }

  private AclBinding acl(
      AclPermissionType type, AclOperation operation, String topic, PatternType pattern) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, topic, pattern),
        new AccessControlEntry("User:" + user, "*", operation, type));
  }
}
