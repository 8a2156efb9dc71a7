package io.github.kafkak3s.operations.git;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests converting Git remote addresses to URLs that a cluster can use. */
class GitCheckoutTest {
  @ParameterizedTest
  @CsvSource({
    "https://github.com/shop/platform.git, https://github.com/shop/platform.git",
    "https://x-access-token:ghp_secret@github.com/shop/platform, https://github.com/shop/platform",
    "https://glpat-secret@gitlab.example:8443/a/b.git, https://gitlab.example:8443/a/b.git",
    "https://me:pa@ss@git.example/a.git, https://git.example/a.git",
    "https://git.example/a.git?private_token=secret, https://git.example/a.git",
    "git@github.com:shop/platform.git, ssh://git@github.com/shop/platform.git",
    "github.com:shop/platform.git, ssh://github.com/shop/platform.git",
    "git@git.example:/srv/platform.git, ssh://git@git.example/srv/platform.git",
    "ssh://git@git.example:2222/a.git, ssh://git@git.example:2222/a.git",
    "ssh://git:secret@git.example/a.git, ssh://git@git.example/a.git"
  })
  void stripsCredentialsFromUrl(String remoteAddress, String expected) {
    assertEquals(Optional.of(expected), GitCheckout.withoutCredentials(remoteAddress));
  }

  @Test
  void returnsEmptyForLocalPaths() {
    for (String path : new String[] {"/srv/git/a.git", "../a.git", "file:///srv/a.git", "C:\\a"}) {
      assertEquals(Optional.empty(), GitCheckout.withoutCredentials(path), path);
    }
  }
}
