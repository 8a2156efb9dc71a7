package io.github.kafkak3s.lint;

import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.authenticator.CredentialCache;
import org.apache.kafka.common.utils.Time;

/**
 * Validates server configs with the classes of the Kafka release on the class path:
 * {@code KafkaConfig}, and the channel builders that load each listener's stores and login modules.
 * It opens no port. It runs in its own JVM, because Kafka fails in the locale of the tests.
 */
public final class KafkaStartupValidator {
  /** The line between two configs in the input. */
  static final String SEPARATOR = "\n---\n";

  /** The verdict for a valid config. */
  static final String ACCEPTED = "accepted";

  private KafkaStartupValidator() {}

  /**
   * Reads configs from the first file, and writes one line for each to the second file:
   * {@link #ACCEPTED} or Kafka's error.
   */
  public static void main(String[] files) throws IOException, ReflectiveOperationException {
    List<String> verdicts = new ArrayList<>();
    for (String text : Files.readString(Path.of(files[0])).split(SEPARATOR, -1)) {
      Properties properties = new Properties();
      properties.load(new StringReader(text));
      try {
        validate(properties);
        verdicts.add(ACCEPTED);
      } catch (InvocationTargetException e) {
        verdicts.add(e.getCause().toString().replace('\n', ' '));
      }
    }
    Files.write(Path.of(files[1]), verdicts);
  }

  private static void validate(Properties properties) throws ReflectiveOperationException {
    AbstractConfig config = (AbstractConfig) Class.forName("kafka.server.KafkaConfig")
        .getMethod("fromProps", Properties.class, boolean.class)
        .invoke(null, properties, false);
    String authorizer = config.getString("authorizer.class.name");
    if (!authorizer.isEmpty()) {
      Class.forName("org.apache.kafka.common.utils.Utils")
          .getMethod("loadClass", String.class, Class.class)
          .invoke(null, authorizer, Object.class);
    }
    Object interBroker = call(config, "interBrokerListenerName");
    for (String listener : properties.getProperty("listeners", "").split(",", -1)) {
      if (!listener.isBlank()) {
        ListenerName name = ListenerName.normalised(listener.substring(0, listener.indexOf(':')));
        openChannelBuilder(config, name, name.equals(interBroker), protocolOf(name, properties))
            .close();
      }
    }
  }

  private static Object call(AbstractConfig config, String method)
      throws ReflectiveOperationException {
    return config.getClass().getMethod(method).invoke(config);
  }

  /** Returns the protocol of a listener in a config that {@code KafkaConfig} has accepted. */
  private static SecurityProtocol protocolOf(ListenerName listener, Properties properties) {
    String protocol = listener.value();
    for (String pair :
        properties.getProperty("listener.security.protocol.map", "").split(",", -1)) {
      if (pair.toUpperCase(Locale.ROOT).startsWith(listener.value() + ":")) {
        protocol = pair.substring(pair.indexOf(':') + 1);
      }
    }
    return SecurityProtocol.names().contains(protocol)
        ? SecurityProtocol.forName(protocol)
        : SecurityProtocol.PLAINTEXT;
  }

  /** Passes the arguments by type, because the parameters differ between releases. */
  private static ChannelBuilder openChannelBuilder(
      AbstractConfig config, ListenerName name, boolean isInterBroker, SecurityProtocol protocol)
      throws ReflectiveOperationException {
    Map<Class<?>, Object> known = Map.of(
        ListenerName.class,
        name,
        boolean.class,
        isInterBroker,
        SecurityProtocol.class,
        protocol,
        AbstractConfig.class,
        config,
        CredentialCache.class,
        new CredentialCache(),
        Time.class,
        Time.SYSTEM,
        // These create the ApiVersions response, which only a connection needs.
        Supplier.class,
        (Supplier<?>) Object::new,
        Function.class,
        Function.identity());
    Method factory = Arrays.stream(ChannelBuilders.class.getMethods())
        .filter(method -> method.getName().equals("serverChannelBuilder"))
        .findFirst()
        .orElseThrow();
    Map<Class<?>, Object> arguments = new HashMap<>(known);
    for (Class<?> type : factory.getParameterTypes()) {
      if (type.getSimpleName().equals("LogContext")) {
        arguments.put(type, type.getConstructor().newInstance());
      }
    }
    return (ChannelBuilder) factory.invoke(
        null, Arrays.stream(factory.getParameterTypes()).map(arguments::get).toArray());
  }
}
