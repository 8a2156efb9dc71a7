name: Bug report
description: Report a wrong manifest, finding or status, or a cluster that does not work.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        For a vulnerability, follow SECURITY.md instead. Do not paste Secrets, passwords or private keys.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: Include the command that you ran and its output.
    validations:
      required: true
  - type: textarea
    id: input
    attributes:
      label: The smallest kafka.yaml or manifest that shows it
      render: yaml
    validations:
      required: true
  - type: textarea
    id: versions
    attributes:
      label: Versions
      description: The plugin version or commit, the output of `mvn -version`, and for a cluster problem `kubectl version`.
      render: text
    validations:
      required: true
  - type: textarea
    id: status
    attributes:
      label: Output of mvn kafka-k3s:status
      description: Only for a problem in a running cluster. It contains host names and log lines, so read it before you paste it.
      render: text
