package io.github.kafkak3s.brokers.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Executables;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the HTML report in Chromium. */
@Requires(Requirement.CHROMIUM)
@Tag("slow")
class ChromiumTest {
  private static final String PROGRAM = "chromium";
  private static final long TIMEOUT_SECONDS = 120;

  @TempDir
  Path directory;

  /** Opens a page, asserts that the browser console stays empty and returns Chromium's output. */
  private String openInChromium(Path page, String... options)
      throws IOException, InterruptedException {
    Path out = directory.resolve("out");
    Path log = directory.resolve("log");
    List<String> command = new ArrayList<>(List.of(
        Executables.find(PROGRAM).orElseThrow().toString(),
        "--headless",
        "--disable-gpu",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--host-resolver-rules=MAP * ~NOTFOUND",
        "--enable-logging=stderr",
        "--v=0",
        "--user-data-dir=" + Files.createTempDirectory(directory, "profile")));
    // The sandbox is unavailable to root and on Ubuntu 24.04, and the test opens only its own file.
    command.add("--no-sandbox");
    command.addAll(List.of(options));
    command.add(page.toUri().toString());
    Process process = new ProcessBuilder(command)
        .redirectOutput(out.toFile())
        .redirectError(log.toFile())
        .start();
    try {
      process.getOutputStream().close();
      assertTrue(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS), "Chromium did not exit");
    } finally {
      process.destroyForcibly();
    }
    String said = Files.readString(log, StandardCharsets.UTF_8);
    assertEquals(0, process.exitValue(), said);
    assertFalse(said.contains("CONSOLE"), said);
    return Files.readString(out, StandardCharsets.UTF_8);
  }

  @Test
  void positionsTimelineSpansWithoutConsoleErrors() throws Exception {
    // Measure the span from 24.4 s to 34.1 s on the 94.86 s timeline in a browser, because its
    // position is computed by the style sheet.
    String page = RehearsalHtmlReport.write(Rehearsals.failedRehearsal())
        .replace("default-src 'none'", "script-src 'unsafe-inline'")
        .replace("</body>", """
            <p id="place"></p><script>
            const bar = document.querySelector('[title="down, 24.4 s to 34.1 s"]').getBoundingClientRect();
            const track = document.querySelector('.track').getBoundingClientRect();
            place.textContent = Math.round(100 * (bar.left - track.left) / track.width) + ' '
                + Math.round(100 * bar.width / track.width);
            </script></body>""");
    String dom =
        openInChromium(Files.writeString(directory.resolve("page.html"), page), "--dump-dom");
    assertTrue(dom.contains("<p id=\"place\">26 10</p>"), dom.substring(dom.length() - 400));
  }
}
