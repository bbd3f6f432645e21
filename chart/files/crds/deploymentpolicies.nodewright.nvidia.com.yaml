# Generated from io.nodewright.api.v1alpha1 and crd-overlay.yaml; do not edit.
# To regenerate: mvn test -pl core/api -am -Dsurefire.failIfNoSpecifiedTests=false -Dtest=CrdFilesTest -Dgolden.update
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: deploymentpolicies.nodewright.nvidia.com
spec:
  group: nodewright.nvidia.com
  names:
    kind: DeploymentPolicy
    plural: deploymentpolicies
    singular: deploymentpolicy
  scope: Cluster
  versions:
    - name: v1alpha1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                compartments:
                  description: Groups of nodes that roll out independently and in parallel.
                  items:
                    properties:
                      budget:
                        description: Batch size when no strategy is set. Does not cap a strategy. Set either count or percent.
                        properties:
                          count:
                            description: Number of nodes.
                            format: int32
                            minimum: 1.0
                            type: integer
                          percent:
                            description: "Percentage of the compartment's nodes, rounded down, but at least one node."
                            format: int32
                            maximum: 100.0
                            minimum: 1.0
                            type: integer
                        type: object
                      name:
                        description: Name of the compartment. Must be unique in the policy.
                        minLength: 1
                        type: string
                        maxLength: 253
                      selector:
                        description: Selects the compartment's nodes. An empty selector matches every node.
                        properties:
                          matchExpressions:
                            items:
                              properties:
                                key:
                                  type: string
                                  maxLength: 317
                                operator:
                                  type: string
                                  maxLength: 64
                                values:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                              required:
                                - key
                                - operator
                            type: array
                            x-kubernetes-list-type: atomic
                            maxItems: 128
                          matchLabels:
                            additionalProperties:
                              type: string
                              maxLength: 63
                              nullable: true
                            type: object
                            maxProperties: 128
                        type: object
                        x-kubernetes-map-type: atomic
                      strategy:
                        description: "Batch sizes and failure handling. Set one of fixed, linear and exponential."
                        properties:
                          exponential:
                            description: The batch size is multiplied by growthFactor.
                            properties:
                              batchThreshold:
                                description: Percentage of a batch's nodes that must complete for the batch to succeed. Defaults to 100.
                                format: int32
                                maximum: 100.0
                                minimum: 1.0
                                type: integer
                              failureThreshold:
                                description: Number of consecutive failed batches that stops the compartment. Unset means no threshold.
                                format: int32
                                minimum: 1.0
                                type: integer
                                nullable: true
                              growthFactor:
                                description: Multiplies the batch size after a success and divides it after a failure. Defaults to 2.
                                format: int32
                                minimum: 2.0
                                type: integer
                              initialBatch:
                                description: Size of the first batch. Defaults to 1.
                                format: int32
                                minimum: 1.0
                                type: integer
                              safetyLimit:
                                description: Percentage of finished nodes from which failures no longer stop the rollout or shrink batches. Defaults to 50.
                                format: int32
                                maximum: 100.0
                                minimum: 1.0
                                type: integer
                            type: object
                          fixed:
                            description: Every batch has initialBatch nodes.
                            properties:
                              batchThreshold:
                                description: Percentage of a batch's nodes that must complete for the batch to succeed. Defaults to 100.
                                format: int32
                                maximum: 100.0
                                minimum: 1.0
                                type: integer
                              failureThreshold:
                                description: Number of consecutive failed batches that stops the compartment. Unset means no threshold.
                                format: int32
                                minimum: 1.0
                                type: integer
                                nullable: true
                              initialBatch:
                                description: Size of the first batch. Defaults to 1.
                                format: int32
                                minimum: 1.0
                                type: integer
                              safetyLimit:
                                description: Percentage of finished nodes from which failures no longer stop the rollout or shrink batches. Defaults to 50.
                                format: int32
                                maximum: 100.0
                                minimum: 1.0
                                type: integer
                            type: object
                          linear:
                            description: The batch size grows by delta.
                            properties:
                              batchThreshold:
                                description: Percentage of a batch's nodes that must complete for the batch to succeed. Defaults to 100.
                                format: int32
                                maximum: 100.0
                                minimum: 1.0
                                type: integer
                              delta:
                                description: Added to the batch size after a success and subtracted after a failure. Defaults to 1.
                                format: int32
                                minimum: 1.0
                                type: integer
                              failureThreshold:
                                description: Number of consecutive failed batches that stops the compartment. Unset means no threshold.
                                format: int32
                                minimum: 1.0
                                type: integer
                                nullable: true
                              initialBatch:
                                description: Size of the first batch. Defaults to 1.
                                format: int32
                                minimum: 1.0
                                type: integer
                              safetyLimit:
                                description: Percentage of finished nodes from which failures no longer stop the rollout or shrink batches. Defaults to 50.
                                format: int32
                                maximum: 100.0
                                minimum: 1.0
                                type: integer
                            type: object
                        type: object
                    required:
                      - budget
                      - name
                      - selector
                    type: object
                    x-kubernetes-validations:
                      - rule: self.name != '__default__'
                        fieldPath: .name
                        message: compartment name "__default__" is reserved and cannot be used
                      - rule: has(self.budget.percent) || has(self.budget.count)
                        fieldPath: .budget
                        messageExpression: "'compartment \"' + self.name + '\" budget: exactly one of percent or count must be set'"
                        message: exactly one of percent or count must be set
                      - rule: '!has(self.budget.percent) || !has(self.budget.count)'
                        fieldPath: .budget
                        messageExpression: "'compartment \"' + self.name + '\" budget: percent and count are mutually exclusive'"
                        message: percent and count are mutually exclusive
                      - rule: "!has(self.strategy) || [has(self.strategy.fixed), has(self.strategy.linear), has(self.strategy.exponential)].filter(x, x).size() == 1"
                        fieldPath: .strategy
                        messageExpression: "'compartment \"' + self.name + '\" strategy: exactly one of fixed, linear, or exponential must be set'"
                        message: "exactly one of fixed, linear, or exponential must be set"
                      - rule: "!has(self.selector.matchExpressions) || self.selector.matchExpressions.all(e, e.operator in ['In', 'NotIn'] ? has(e.values) && size(e.values) > 0 : e.operator in ['Exists', 'DoesNotExist'] && (!has(e.values) || size(e.values) == 0))"
                        fieldPath: .selector
                        messageExpression: "'compartment \"' + self.name + '\" has invalid selector: use In or NotIn with values, or Exists or DoesNotExist without values'"
                        message: a compartment has invalid selector
                      - rule: "!has(self.selector.matchLabels) || self.selector.matchLabels.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && self.selector.matchLabels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))"
                        fieldPath: .selector
                        messageExpression: "'compartment \"' + self.name + '\" has invalid selector: invalid label key or value'"
                        message: a compartment has invalid selector
                  type: array
                  maxItems: 64
                  x-kubernetes-validations:
                    - rule: "self.all(c, self.filter(d, d.name == c.name).size() == 1)"
                      messageExpression: "'compartment name \"' + self.map(c, c.name).filter(n, self.filter(d, d.name == n).size() > 1)[0] + '\" is not unique'"
                      message: a compartment name is not unique
                    - rule: "self.all(c, self.filter(d, d.selector == c.selector).size() == 1)"
                      messageExpression: "self.map(c, self.filter(d, d.selector == c.selector).map(d, d.name)).filter(n, n.size() > 1).map(n, 'compartment \"' + n[1] + '\" has identical selector to compartment \"' + n[0] + '\"')[0]"
                      message: two compartments have identical selectors
                default:
                  description: Budget and strategy of the nodes that no compartment matches.
                  properties:
                    budget:
                      description: Batch size when no strategy is set. Does not cap a strategy. Either count or percent is required.
                      properties:
                        count:
                          description: Number of nodes.
                          format: int32
                          minimum: 1.0
                          type: integer
                          maximum: 2147483647
                        percent:
                          description: "Percentage of the compartment's nodes, rounded down, but at least one node."
                          format: int32
                          maximum: 100.0
                          minimum: 1.0
                          type: integer
                      type: object
                      x-kubernetes-validations:
                        - rule: has(self.percent) || has(self.count)
                          message: "default budget: exactly one of percent or count must be set"
                        - rule: '!(has(self.percent) && has(self.count))'
                          message: "default budget: percent and count are mutually exclusive"
                    strategy:
                      description: "Batch sizes and failure handling. Set one of fixed, linear and exponential."
                      properties:
                        exponential:
                          description: The batch size is multiplied by growthFactor.
                          properties:
                            batchThreshold:
                              description: Percentage of a batch's nodes that must complete for the batch to succeed. Defaults to 100.
                              format: int32
                              maximum: 100.0
                              minimum: 1.0
                              type: integer
                            failureThreshold:
                              description: Number of consecutive failed batches that stops the compartment. Unset means no threshold.
                              format: int32
                              minimum: 1.0
                              type: integer
                              nullable: true
                            growthFactor:
                              description: Multiplies the batch size after a success and divides it after a failure. Defaults to 2.
                              format: int32
                              minimum: 2.0
                              type: integer
                            initialBatch:
                              description: Size of the first batch. Defaults to 1.
                              format: int32
                              minimum: 1.0
                              type: integer
                            safetyLimit:
                              description: Percentage of finished nodes from which failures no longer stop the rollout or shrink batches. Defaults to 50.
                              format: int32
                              maximum: 100.0
                              minimum: 1.0
                              type: integer
                          type: object
                        fixed:
                          description: Every batch has initialBatch nodes.
                          properties:
                            batchThreshold:
                              description: Percentage of a batch's nodes that must complete for the batch to succeed. Defaults to 100.
                              format: int32
                              maximum: 100.0
                              minimum: 1.0
                              type: integer
                            failureThreshold:
                              description: Number of consecutive failed batches that stops the compartment. Unset means no threshold.
                              format: int32
                              minimum: 1.0
                              type: integer
                              nullable: true
                            initialBatch:
                              description: Size of the first batch. Defaults to 1.
                              format: int32
                              minimum: 1.0
                              type: integer
                            safetyLimit:
                              description: Percentage of finished nodes from which failures no longer stop the rollout or shrink batches. Defaults to 50.
                              format: int32
                              maximum: 100.0
                              minimum: 1.0
                              type: integer
                          type: object
                        linear:
                          description: The batch size grows by delta.
                          properties:
                            batchThreshold:
                              description: Percentage of a batch's nodes that must complete for the batch to succeed. Defaults to 100.
                              format: int32
                              maximum: 100.0
                              minimum: 1.0
                              type: integer
                            delta:
                              description: Added to the batch size after a success and subtracted after a failure. Defaults to 1.
                              format: int32
                              minimum: 1.0
                              type: integer
                            failureThreshold:
                              description: Number of consecutive failed batches that stops the compartment. Unset means no threshold.
                              format: int32
                              minimum: 1.0
                              type: integer
                              nullable: true
                            initialBatch:
                              description: Size of the first batch. Defaults to 1.
                              format: int32
                              minimum: 1.0
                              type: integer
                            safetyLimit:
                              description: Percentage of finished nodes from which failures no longer stop the rollout or shrink batches. Defaults to 50.
                              format: int32
                              maximum: 100.0
                              minimum: 1.0
                              type: integer
                          type: object
                      type: object
                      x-kubernetes-validations:
                        - rule: "[has(self.fixed), has(self.linear), has(self.exponential)].filter(x, x).size() == 1"
                          message: "default strategy: exactly one of fixed, linear, or exponential must be set"
                  type: object
                  x-kubernetes-validations:
                    - rule: has(self.budget)
                      message: "default budget: exactly one of percent or count must be set"
                resetBatchStateOnCompletion:
                  default: true
                  description: Reset the batch state when a rollout completes or a package version changes.
                  type: boolean
              required:
                - default
              type: object
              description: Desired state.
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
          type: object
          description: A DeploymentPolicy controls the batch sizes and failure handling of rollouts.
      served: true
      storage: true
