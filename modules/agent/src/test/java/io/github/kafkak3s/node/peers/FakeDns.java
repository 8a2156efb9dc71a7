package io.github.kafkak3s.node.peers;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;

/** A DNS server on the loopback interface that answers A and AAAA queries (RFC 1035). */
public final class FakeDns implements AutoCloseable {
  /** How the server treats a query. */
  public enum Mode {
    ANSWERING,
    SILENT,
    /** Answers SERVFAIL, like a CoreDNS pod that has started without the API server. */
    FAILING
  }

  private static final int HEADER_BYTES = 12;
  private static final int TYPE_A = 1;
  private static final int TYPE_AAAA = 28;
  private static final int AUTHORITATIVE_RESPONSE = 0x8580;
  private static final int SERVFAIL = 2;
  private static final int NXDOMAIN = 3;
  private static final int POINTER_TO_QUESTION = 0xC000 + HEADER_BYTES;

  private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getByName("127.0.0.1"));
  private final Map<String, byte[]> records = new ConcurrentHashMap<>();
  private final Set<String> failingNames = ConcurrentHashMap.newKeySet();
  private volatile Mode mode = Mode.ANSWERING;

  public FakeDns() throws IOException {
    Thread thread = new Thread(this::serve, "fake-dns");
    thread.setDaemon(true);
    thread.start();
  }

  public String address() {
    return "127.0.0.1:" + socket.getLocalPort();
  }

  public void put(String host, String address) throws IOException {
    records.put(host, InetAddress.getByName(address).getAddress());
  }

  public void remove(String host) {
    records.remove(host);
  }

  public void setMode(Mode newMode) {
    mode = newMode;
  }

  /** Answers SERVFAIL for one name. */
  public void failQueriesFor(String host) {
    failingNames.add(host);
  }

  private void serve() {
    try {
      while (true) {
        DatagramPacket query = new DatagramPacket(new byte[512], 512);
        socket.receive(query);
        if (mode != Mode.SILENT) {
          ByteBuffer response = answer(ByteBuffer.wrap(query.getData()));
          socket.send(
              new DatagramPacket(response.array(), response.position(), query.getSocketAddress()));
        }
      }
    } catch (IOException closed) {
      // Closing the socket ends the thread.
    }
  }

  /** Turns a query into its response, in the same buffer. */
  private ByteBuffer answer(ByteBuffer message) {
    message.position(HEADER_BYTES);
    StringJoiner name = new StringJoiner(".");
    for (int length = message.get(); length != 0; length = message.get()) {
      byte[] label = new byte[length];
      message.get(label);
      name.add(new String(label, StandardCharsets.US_ASCII));
    }
    short type = message.getShort();
    short recordClass = message.getShort();
    byte[] address = records.get(name.toString());
    if (mode == Mode.FAILING || failingNames.contains(name.toString())) {
      return message.putShort(2, (short) (AUTHORITATIVE_RESPONSE | SERVFAIL));
    }
    if (address == null) {
      return message.putShort(2, (short) (AUTHORITATIVE_RESPONSE | NXDOMAIN));
    }
    message.putShort(2, (short) AUTHORITATIVE_RESPONSE);
    if (type == (address.length == 4 ? TYPE_A : TYPE_AAAA)) {
      message.putShort(6, (short) 1);
      message.putShort((short) POINTER_TO_QUESTION).putShort(type).putShort(recordClass);
      message.putInt(5).putShort((short) address.length).put(address);
    }
    return message;
  }

  @Override
  public void close() {
    socket.close();
  }
}
