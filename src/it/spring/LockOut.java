import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Utils;

/** Denies a user access to all topics. The arguments are a client configuration and the user. */
public class LockOut {
  public static void main(String[] arguments) throws Exception {
    AclBinding deny = new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
        new AccessControlEntry(
            "User:" + arguments[1], "*", AclOperation.ALL, AclPermissionType.DENY));
    try (Admin admin = Admin.create(Utils.loadProps(arguments[0]))) {
      admin.createAcls(List.of(deny)).all().get();
    }
  }
}
