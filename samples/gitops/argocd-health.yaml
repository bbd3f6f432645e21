# Argo CD health check for NodeWrights. Merge it into Argo CD's ConfigMap:
#   kubectl patch configmap argocd-cm -n argocd --type merge --patch-file argocd-health.yaml
data:
  resource.customizations.health.nodewright.nvidia.com_NodeWright: |
    local current = {}
    for _, condition in ipairs(obj.status and obj.status.conditions or {}) do
      if condition.observedGeneration == obj.metadata.generation then
        current[condition.type] = condition
      end
    end

    local ready, stalled, budget = current.Ready, current.Stalled, current.BudgetExhausted
    if ready == nil then
      return { status = "Progressing", message = "Waiting for the operator" }
    elseif ready.status == "True" or ready.reason == "AwaitingMaintenanceWindow" then
      return { status = "Healthy", message = ready.message }
    elseif stalled ~= nil and stalled.status == "True" then
      return { status = "Degraded", message = stalled.message }
    elseif ready.reason == "Paused" or ready.reason == "Disabled" then
      return { status = "Suspended", message = ready.message }
    elseif current.AwaitingApproval ~= nil then
      return { status = "Suspended", message = current.AwaitingApproval.message }
    elseif budget ~= nil and budget.reason == "ZeroBudget" then
      return { status = "Suspended", message = budget.message }
    end
    return { status = "Progressing", message = ready.message }
