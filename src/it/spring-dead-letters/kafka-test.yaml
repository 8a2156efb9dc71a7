spec:
  users: {test: {}}
