package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class BillingTest {
  /** Feeds the input and reads the output with the service's own client. */
  @Test
  void billsAnOrder() throws Exception {
    Properties config = new Properties();
    try (Reader file = Files.newBufferedReader(Path.of(System.getProperty("kafka-k3s.users"), "billing.properties"))) {
      config.load(file);
    }
    Billing billing = new Billing(config);
    billing.send("orders", "42");
    billing.createInvoiceTopic();
    billing.billNextOrder();
    assertEquals("invoice for 42", billing.receive("invoices", "probe"));
  }
}
