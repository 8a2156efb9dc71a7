Configuration:
  Appenders: {Console: {name: console, target: SYSTEM_OUT, PatternLayout: {pattern: '[%d] %p %m (%c)%n'}}}
  Loggers: {Root: {level: INFO, AppenderRef: [{ref: console}]}}
