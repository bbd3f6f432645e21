kind: DeploymentPolicy
metadata: {name: careful, generation: 1}
spec:
  default: {budget: {count: 1}, strategy: {fixed: {}}}
  compartments:
    - {name: a, selector: {matchLabels: {pool: a}}, budget: {percent: 20}, strategy: {linear: {delta: 2}}}
    - {name: b, selector: {}, budget: {count: 4}, strategy: {exponential: {failureThreshold: 2}}}
    - {name: c, selector: {matchLabels: {pool: c}}, budget: {count: 4}}
