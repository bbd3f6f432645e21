# shellcheck shell=sh
# managers OBJECT FIELD prints the field managers, that is, the programs, that wrote a field.
managers() {
  entries=$(kubectl get "$1" --namespace @NAMESPACE@ --show-managed-fields \
    -o 'jsonpath={range .metadata.managedFields[*]}{.manager}{"\t"}{.fieldsV1}{"\n"}{end}') || return 1
  printf '%s\n' "$entries" | grep -F "\"f:$2\"" | cut -f 1
}
