package io.github.kafkak3s.overload;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.protocol.ApiKeys;

/** A proxy for a plaintext listener, which can disturb the next Produce request. */
final class FlakyLink implements AutoCloseable {
  /** The ways to disturb a request. */
  enum Failure {
    NONE,
    /** The broker stores the batch, but the link goes down before the response arrives. */
    LOST_RESPONSE,
    /** The broker rejects the batch with a retriable error, while a second request is in flight. */
    REJECTED_BATCH
  }

  private interface Pump {
    void run() throws IOException;
  }

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
  private final String brokerHost;
  private final int brokerPort;
  private final AtomicReference<Failure> next = new AtomicReference<>(Failure.NONE);
  private final Semaphore disturbed = new Semaphore(0);
  private volatile boolean isDown;

  FlakyLink(String brokerHost, int brokerPort) throws IOException {
    this.brokerHost = brokerHost;
    this.brokerPort = brokerPort;
    new Thread(this::acceptClients, "flaky-link").start();
  }

  String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  /** Runs an action that sends a request, and waits until that request has been disturbed. */
  void disturb(Failure failure, Runnable send) throws InterruptedException {
    next.set(failure);
    send.run();
    disturbed.acquire();
  }

  void reconnect() {
    isDown = false;
  }

  private void acceptClients() {
    while (!server.isClosed()) {
      try {
        Socket client = server.accept();
        startPump(client, () -> serve(client));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void serve(Socket client) throws IOException {
    if (isDown) {
      return;
    }
    try (Socket broker = new Socket(brokerHost, brokerPort)) {
      AtomicBoolean losesResponse = new AtomicBoolean();
      startPump(client, () -> forwardResponses(broker, client, losesResponse));
      while (true) {
        forwardRequest(client, broker, losesResponse);
      }
    }
  }

  private void forwardRequest(Socket client, Socket broker, AtomicBoolean losesResponse)
      throws IOException {
    byte[] request = readFrame(client);
    boolean isProduce = ByteBuffer.wrap(request).getShort() == ApiKeys.PRODUCE.id;
    Failure failure = isProduce ? next.getAndSet(Failure.NONE) : Failure.NONE;
    if (failure == Failure.REJECTED_BATCH) {
      // This byte belongs to the last record, so the batch fails its checksum.
      request[request.length - 8] ^= 1;
      disturbed.release();
      byte[] following = readFrame(client);
      writeFrame(broker, request);
      writeFrame(broker, following);
      return;
    }
    losesResponse.compareAndSet(false, failure == Failure.LOST_RESPONSE);
    writeFrame(broker, request);
  }

  private void forwardResponses(Socket broker, Socket client, AtomicBoolean losesResponse)
      throws IOException {
    while (true) {
      byte[] response = readFrame(broker);
      if (losesResponse.get()) {
        isDown = true;
        disturbed.release();
        return;
      }
      writeFrame(client, response);
    }
  }

  /** Runs a pump in a thread, and closes the client's connection when the pump ends. */
  private static void startPump(Socket client, Pump pump) {
    Thread thread = new Thread(() -> {
      try (client) {
        pump.run();
      } catch (IOException closed) {
        // One side has disconnected, and the Kafka client connects again.
      }
    });
    thread.setDaemon(true);
    thread.start();
  }

  private static byte[] readFrame(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    return in.readNBytes(in.readInt());
  }

  private static void writeFrame(Socket socket, byte[] frame) throws IOException {
    DataOutputStream out = new DataOutputStream(socket.getOutputStream());
    out.writeInt(frame.length);
    out.write(frame);
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
