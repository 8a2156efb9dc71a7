spec:
  users:
    billing: {reads: [invoices], writes: [orders], groups: [probe]}
