name: Build

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # The first four jobs run what .ci/run --all runs on one machine, apart from the end-to-end tests.
  verify:
    name: mvn verify
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: mvn -B -ntp verify

  checks:
    name: Format, static analysis, reproducibility and fuzzers
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last version is the default.
          java-version: |
            25
            17
          cache: maven
      - run: mvn -B -ntp -q com.diffplug.spotless:spotless-maven-plugin:check
      - name: Install the plugin from another directory
        run: |
          git clone -q . "$RUNNER_TEMP/copy"
          mvn -B -ntp -f "$RUNNER_TEMP/copy" -DskipTests install
      - run: .ci/checks "$RUNNER_TEMP/copy/kafka-k3s-maven-plugin/target/kafka-k3s-maven-plugin-0.1.0-SNAPSHOT.jar"

  slow:
    name: Slow tests (modules and Maven builds)
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: .ci/tools >>"$GITHUB_PATH"
      - run: mvn -B -ntp -Pslow verify -pl '!modules/system-tests' -Dkafka-k3s.requireTools=true

  slow-system:
    name: Slow tests (${{ matrix.tests }})
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        # The last shard runs all packages that the other shards do not name.
        tests:
          - '**/backup/*Test,**/power/*Test'
          - '**/provision/*Test,**/sequences/*Test'
          - '**/*Test,!**/backup/*Test,!**/power/*Test,!**/provision/*Test,!**/sequences/*Test'
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: .ci/tools >>"$GITHUB_PATH"
      - run: mvn -B -ntp -DskipTests install -pl modules/tasks -am
      - env:
          TESTS: ${{ matrix.tests }}
        run: mvn -B -ntp -Pslow test -pl modules/system-tests "-Dtest=$TESTS" -Dkafka-k3s.requireTools=true
      - if: strategy.job-index == 0
        run: mvn -B -ntp -Pall-releases test -pl modules/system-tests -Dtest=AgentStartAllReleasesTest -Dkafka-k3s.releases=4.3.1

  platforms:
    name: README commands and goals (${{ matrix.os }})
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2025]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: tools/platforms/goals "$RUNNER_TEMP/goals"
        shell: bash
      - run: mvn -B -ntp verify
      # The tests that run Git, a shell or other programs depend most on the operating system.
      - run: mvn -B -ntp -Pslow test -pl kafka-k3s-maven-plugin -am

  end-to-end:
    name: End-to-end on K3s (${{ matrix.tests }})
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        tests:
          - AgentSwitchE2E
          - SecuredE2E,UpgradeE2E
          - DedicatedE2E,GrowthE2E
          - ScalingE2E,BackupE2E
          - DisasterRecoveryE2E
          - LostClusterE2E
          - StuckJobsE2E,UpgradeGoalE2E
          - CaRotationE2E,QuickstartE2E
          - EverydayChangesE2E
          - RestarterE2E,RenewalRestartsE2E
          - RestarterPoolsE2E,RestarterGrowthE2E
          - KeptFilesE2E,OldMetadataE2E
          - CertificateE2E,ListenerCertificateE2E
          - ControllerCertificateE2E
          - CertManagerE2E,CertManagerMutualTlsE2E
          - GatewayE2E
          - OverloadE2E
          - FullHeapE2E,LeakingPodsE2E
        include:
          # Kubernetes 1.37 changes how StatefulSets are updated without the restarter.
          - tests: SecuredE2E,UpgradeE2E
            k3s: v1.37.1-k3s1
          # TLSRoutes need K3s 1.34.9, 1.35.6, 1.36.2 or later.
          - tests: GatewayE2E
            k3s: v1.37.1-k3s1
    env:
      K3D_VERSION: v5.8.3
      # Without an image, k3d starts the K3s release that was current when k3d was built.
      K3S_IMAGE: rancher/k3s:${{ matrix.k3s || 'v1.36.1-k3s1' }}
      CERT_MANAGER_VERSION: v1.21.3
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Start a three-node K3s cluster
        run: |
          curl -fsSL -o "$RUNNER_TEMP/k3d" "https://github.com/k3d-io/k3d/releases/download/$K3D_VERSION/k3d-linux-amd64"
          chmod +x "$RUNNER_TEMP/k3d"
          "$RUNNER_TEMP/k3d" cluster create e2e --image "$K3S_IMAGE" --agents 2 --wait --kubeconfig-update-default=false
          echo "KUBECONFIG=$("$RUNNER_TEMP/k3d" kubeconfig write e2e)" >>"$GITHUB_ENV"
      - name: Install cert-manager
        if: contains(matrix.tests, 'CertManager')
        run: |
          kubectl apply -f "https://github.com/cert-manager/cert-manager/releases/download/$CERT_MANAGER_VERSION/cert-manager.yaml"
          kubectl -n cert-manager wait --for=condition=Available deployment --all --timeout=5m
      - name: Enable the Gateway provider of Traefik, with an entry point for Kafka
        if: contains(matrix.tests, 'Gateway')
        run: |
          kubectl wait --for=create crd/helmchartconfigs.helm.cattle.io --timeout=5m
          kubectl apply -f - <<'YAML'
          apiVersion: helm.cattle.io/v1
          kind: HelmChartConfig
          metadata: {name: traefik, namespace: kube-system}
          spec:
            valuesContent: |
              providers: {kubernetesGateway: {enabled: true}}
              ports:
                web: {asDefault: true}
                websecure: {asDefault: true}
                kafka: {port: 9094, exposedPort: 9094, expose: {default: true}}
          YAML
          kubectl -n kube-system wait --for=create service/traefik --timeout=5m
          kubectl -n kube-system wait --for=create deployment/traefik --timeout=5m
          kubectl -n kube-system wait --for=jsonpath='{.spec.ports[?(@.name=="kafka")].port}'=9094 service/traefik --timeout=5m
          kubectl -n kube-system rollout status deployment/traefik --timeout=5m
          echo "TRAEFIK_IP=$(kubectl -n kube-system get service traefik -o jsonpath='{.spec.clusterIP}')" >>"$GITHUB_ENV"
      # The cluster pulls the published apache/kafka image. It has neither Flux nor Argo CD.
      - name: Run the tests, and fail if any is skipped
        env:
          TESTS: ${{ matrix.tests }}
        run: .ci/e2e --required -Dkafka-k3s.e2e.kubectl=true "-Dtest=$TESTS" "-Dkafka-k3s.e2e.gateway=${TRAEFIK_IP:-}"
