# Settings of a test client. This file does not describe a cluster.
bootstrap: localhost:9092
