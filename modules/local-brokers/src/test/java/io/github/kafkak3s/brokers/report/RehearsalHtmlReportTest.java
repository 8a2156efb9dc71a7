package io.github.kafkak3s.brokers.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.rehearse.Rehearsal;
import java.io.StringReader;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/** Parses the HTML report as XML and tests its content and escaping. */
class RehearsalHtmlReportTest {
  private static Document renderAndParse(Rehearsal rehearsal) throws Exception {
    DocumentBuilder builder = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    builder.setErrorHandler(null);
    String text = RehearsalHtmlReport.write(rehearsal);
    assertFalse(text.contains("{{"), "a tag of the template is left");
    return builder.parse(new InputSource(new StringReader(text)));
  }

  private static List<Element> elements(Document page, String name) {
    NodeList nodes = page.getElementsByTagName(name);
    return IntStream.range(0, nodes.getLength())
        .mapToObj(i -> (Element) nodes.item(i))
        .toList();
  }

  private static Set<String> elementAndAttributeNames(Document page) {
    Set<String> tags = new TreeSet<>();
    for (Element element : elements(page, "*")) {
      tags.add(element.getTagName());
      for (int i = 0; i < element.getAttributes().getLength(); i++) {
        tags.add(element.getTagName() + "@" + element.getAttributes().item(i).getNodeName());
      }
    }
    return tags;
  }

  @Test
  void showsVerdictTablesAndTimeline() throws Exception {
    Document page = renderAndParse(Rehearsals.failedRehearsal());
    String text = page.getDocumentElement().getTextContent();
    for (String said : List.of(
        "Rehearsal of kafka/kafka on Kafka 4.3.1",
        "deploy/production/kafka.yaml · 3 pods · 94.9 s",
        "BROKEN step kill failed: kafka-1 did not come back within 30.0 s, and step verify failed",
        "A bug in this plugin: writes, kafka-0 is killed",
        "17,284 acknowledged",
        "21.2 s, starting at 69.1 s",
        "stops: BROKEN",
        "advertised.listeners cannot use the nonroutable meta-address",
        "log.cleaner.dedupe.buffer.size",
        "no client came through it")) {
      assertTrue(text.contains(said), said);
    }
    List<String> spans = elements(page, "i").stream()
        .filter(span -> span.getAttribute("style").startsWith("--from"))
        .map(span -> span.getAttribute("class") + " " + span.getAttribute("title"))
        .toList();
    assertEquals(5, spans.stream().filter(span -> span.startsWith("down")).count());
    for (String span : List.of(
        "failed kill FAILED, 24.0 s to 64.2 s",
        "down down, 24.4 s to 34.1 s",
        "leader kafka-2 leads, 18.3 s to 51.7 s",
        "offline no leader, 69.0 s to 89.0 s",
        "offline 2 partitions offline, 71.0 s to 90.0 s",
        "under-replicated 4 partitions under-replicated, 33.5 s to 37.9 s",
        "waiting no acknowledgement for 21.2 s, 69.0 s to 90.3 s",
        "event kafka-2, which leads, is killed, at 51.7 s")) {
      assertTrue(spans.contains(span), span + " of " + spans);
    }
  }

  static Stream<Rehearsal> others() {
    return Stream.of(
        Rehearsals.rehearsalWithoutQuorum(), Rehearsals.empty(), Rehearsals.largeRehearsal());
  }

  @ParameterizedTest
  @MethodSource("others")
  void pageIsWellFormedAndBelowSizeLimit(Rehearsal rehearsal) throws Exception {
    assertEquals(1, elements(renderAndParse(rehearsal), "h1").size());
    assertTrue(RehearsalHtmlReport.write(rehearsal).length() < 300_000);
  }

  @Test
  void escapesTextFromManifestsAndLogs() throws Exception {
    Document page = renderAndParse(Rehearsals.rehearsalWithHostileText());
    Set<String> tags = elementAndAttributeNames(page);
    tags.removeAll(elementAndAttributeNames(renderAndParse(Rehearsals.failedRehearsal())));
    assertEquals(Set.of(), tags, "elements and attributes that no template has");
    assertTrue(page.getDocumentElement()
        .getTextContent()
        .contains("</title><script>alert(1)</script>\"'&amp; \\u0001\\u001b[31m"));
  }
}
