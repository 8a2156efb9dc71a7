kind: X
