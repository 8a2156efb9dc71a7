resources: [objects.yaml, kafka.yaml]
namePrefix: own-
commonLabels: {part-of: events}
