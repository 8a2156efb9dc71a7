package io.github.kafkak3s.e2e;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Marks an end-to-end test class. The tag excludes it from normal builds. The required system
 * property stops an IDE from running it while KUBECONFIG may point to a production cluster.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("cluster")
@EnabledIfSystemProperty(
    named = "kafka-k3s.e2e",
    matches = "true",
    disabledReason = "changes the cluster of KUBECONFIG: run mvn -Pcluster verify")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@interface OnCluster {}
