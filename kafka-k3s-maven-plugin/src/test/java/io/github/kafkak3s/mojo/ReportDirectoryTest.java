package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.model.Model;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that modules sharing a report directory do not overwrite each other's reports. */
class ReportDirectoryTest {
  @TempDir
  Path root;

  private MavenProject module(String group, String artifact, String directory) {
    Model model = new Model();
    model.setGroupId(group);
    model.setArtifactId(artifact);
    MavenProject module = new MavenProject(model);
    module.setFile(root.resolve(directory).resolve("pom.xml").toFile());
    return module;
  }

  private File file(String name) {
    return root.resolve(name).toFile();
  }

  @Test
  void sharedDirectoryGetsSubdirectoryPerModule() {
    MavenProject shop = module("shop", "shop", "");
    MavenProject orders = module("shop", "orders", "orders");
    MavenProject billing = module("shop", "billing", "billing");
    List<MavenProject> all = List.of(shop, orders, billing);
    assertEquals(
        root.resolve("out/shop"), ReportDirectory.resolveForModule(all, shop, file("out")));
    assertEquals(
        root.resolve("out/orders"), ReportDirectory.resolveForModule(all, orders, file("out")));
    assertEquals(
        root.resolve("out/billing"), ReportDirectory.resolveForModule(all, billing, file("out")));
  }

  @Test
  void addsGroupIdWhenArtifactIdsCollide() {
    List<MavenProject> all = List.of(module("a", "kafka", "a"), module("b", "kafka", "b"));
    assertEquals(
        root.resolve("out/a.kafka"),
        ReportDirectory.resolveForModule(all, all.get(0), file("out")));
    assertEquals(
        root.resolve("out/b.kafka"),
        ReportDirectory.resolveForModule(all, all.get(1), file("out")));
  }

  @Test
  void unsharedDirectoryIsUsedDirectly() {
    MavenProject shop = module("shop", "shop", "");
    MavenProject orders = module("shop", "orders", "orders");
    assertEquals(
        root.resolve("out"), ReportDirectory.resolveForModule(List.of(shop), shop, file("out")));
    assertEquals(
        root.resolve("orders/out"),
        ReportDirectory.resolveForModule(List.of(shop, orders), orders, file("orders/out")));
  }
}
