package io.github.kafkak3s.restarter;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * The Kubernetes API requests that the restarter's Role allows. The token and the CA are read for
 * each request, because the kubelet rotates them.
 */
final class KubernetesApi {
  private static final int TIMEOUT_MILLIS = 20_000;
  private static final int HTTP_TOO_MANY_REQUESTS = 429;
  private static final String CORE_API = "/api/v1";
  private static final String BATCH_API = "/apis/batch/v1";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final URI server;
  private final Path serviceAccount;
  private final String namespace;
  private byte[] trustedCa;
  private SSLSocketFactory sockets;

  /**
   * Creates a client for the namespace of a service account.
   *
   * @param serviceAccount the directory with the files {@code namespace}, {@code token} and
   *     {@code ca.crt}
   */
  KubernetesApi(URI server, Path serviceAccount) throws IOException {
    this.server = server;
    this.serviceAccount = serviceAccount;
    this.namespace = Files.readString(serviceAccount.resolve("namespace")).strip();
  }

  /** Returns a StatefulSet, or a missing node if it does not exist. */
  JsonNode getStatefulSet(String name) throws ApiException {
    return get(pathOf("/apis/apps/v1", "statefulsets/" + name));
  }

  /** Returns a pod, or a missing node if it does not exist. */
  JsonNode getPod(String name) throws ApiException {
    return get(pathOf(CORE_API, "pods/" + name));
  }

  /** Returns a PVC, or a missing node if it does not exist. */
  JsonNode getPvc(String name) throws ApiException {
    return get(pathOf(CORE_API, "persistentvolumeclaims/" + name));
  }

  /** Returns a CronJob, or a missing node if it does not exist. */
  JsonNode getCronJob(String name) throws ApiException {
    return get(pathOf(BATCH_API, "cronjobs/" + name));
  }

  /** Returns an array of the Jobs that match a label selector. */
  JsonNode listJobs(String selector) throws ApiException {
    return get(pathOf(BATCH_API, "jobs?labelSelector=" + URLEncoder.encode(selector, UTF_8)))
        .path("items");
  }

  /** Deletes a Job and its pods. The request fails if the Job has changed since it was read. */
  void deleteJob(JsonNode job) throws ApiException {
    JsonNode metadata = job.path("metadata");
    // By default, the API server would orphan the pods.
    ObjectNode options = JSON.createObjectNode().put("propagationPolicy", "Background");
    options.putObject("preconditions").set("resourceVersion", metadata.path("resourceVersion"));
    send("DELETE", pathOf(BATCH_API, "jobs/" + metadata.path("name").asText()), options);
  }

  /** Deletes a pod. The request fails if the pod has changed since it was read. */
  void deletePod(KafkaPod pod) throws ApiException {
    ObjectNode options = JSON.createObjectNode();
    options
        .putObject("preconditions")
        .put("uid", pod.uid())
        .put("resourceVersion", pod.resourceVersion());
    send("DELETE", pathOf(CORE_API, "pods/" + pod.name()), options);
  }

  /**
   * Evicts a pod. The request fails if the pod has been replaced since it was read.
   *
   * @return the API server's explanation if a PodDisruptionBudget does not allow the eviction now
   */
  Optional<String> evictPod(KafkaPod pod) throws ApiException {
    ObjectNode eviction =
        JSON.createObjectNode().put("apiVersion", "policy/v1").put("kind", "Eviction");
    eviction.putObject("metadata").put("name", pod.name());
    eviction.putObject("deleteOptions").putObject("preconditions").put("uid", pod.uid());
    try {
      send("POST", pathOf(CORE_API, "pods/" + pod.name() + "/eviction"), eviction);
      return Optional.empty();
    } catch (ApiException e) {
      if (e.statusCode() == HTTP_TOO_MANY_REQUESTS) {
        return Optional.of(e.serverMessage());
      }
      throw e;
    }
  }

  private JsonNode get(String path) throws ApiException {
    try {
      return send("GET", path, MissingNode.getInstance());
    } catch (ApiException e) {
      if (e.statusCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return MissingNode.getInstance();
      }
      throw e;
    }
  }

  private String pathOf(String api, String object) {
    return api + "/namespaces/" + namespace + "/" + object;
  }

  private JsonNode send(String method, String path, JsonNode body) throws ApiException {
    try {
      HttpsURLConnection connection =
          (HttpsURLConnection) server.resolve(path).toURL().openConnection(Proxy.NO_PROXY);
      connection.setSSLSocketFactory(socketsTrustingClusterCa());
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      connection.setInstanceFollowRedirects(false);
      connection.setRequestMethod(method);
      connection.setRequestProperty("Accept", "application/json");
      connection.setRequestProperty(
          "Authorization",
          "Bearer " + Files.readString(serviceAccount.resolve("token")).strip());
      if (!body.isMissingNode()) {
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setDoOutput(true);
        try (OutputStream request = connection.getOutputStream()) {
          JSON.writeValue(request, body);
        }
      }
      int statusCode = connection.getResponseCode();
      if (statusCode / 100 != 2) {
        throw new ApiException(method + " " + path, statusCode, readErrorMessage(connection));
      }
      try (InputStream response = connection.getInputStream()) {
        return JSON.readTree(response.readAllBytes());
      }
    } catch (IOException | GeneralSecurityException e) {
      throw new ApiException(server.toString(), e);
    }
  }

  /** Returns the message and causes of a Status object, or the body of any other response. */
  private static String readErrorMessage(HttpURLConnection connection) throws IOException {
    String body;
    try (InputStream response = connection.getErrorStream()) {
      body = response == null ? "" : new String(response.readAllBytes(), UTF_8);
    }
    try {
      JsonNode status = JSON.readTree(body);
      return String.join(" ", status.findValuesAsText("message"));
    } catch (JsonProcessingException notJson) {
      return body;
    }
  }

  /** Returns the same factory until the CA changes, so that connections are reused. */
  private SSLSocketFactory socketsTrustingClusterCa() throws IOException, GeneralSecurityException {
    byte[] pem = Files.readAllBytes(serviceAccount.resolve("ca.crt"));
    if (!Arrays.equals(pem, trustedCa)) {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (Certificate ca : CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(pem))) {
        store.setCertificateEntry("ca-" + store.size(), ca);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      sockets = context.getSocketFactory();
      trustedCa = pem;
    }
    return sockets;
  }
}
