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
  test:
    name: Build and test
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          # The last version is the default.
          java-version: |
            25
            17
          cache: maven
      # There is no cluster in this job, so the script skips its end-to-end step.
      - run: .ci/run

  end-to-end:
    name: End-to-end on K3s (${{ matrix.tests }})
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        tests:
          - SecuredE2E,UpgradeE2E
          - DedicatedE2E,GrowthE2E
          - ScalingE2E,BackupE2E
          - DisasterRecoveryE2E
          - LostClusterE2E,CaRotationE2E
          - RestarterE2E
          - RestarterPoolsE2E,RestarterGrowthE2E
    env:
      K3D_VERSION: v5.8.3
      # Without an image, k3d starts the K3s release that was current when k3d was built.
      K3S_IMAGE: rancher/k3s:v1.36.1-k3s1
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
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
      # The cluster pulls the published apache/kafka image.
      - name: Run the tests, and fail if any is skipped
        env:
          TESTS: ${{ matrix.tests }}
        run: .ci/e2e --required "-Dtest=$TESTS"
