/** What names suggest. This only decides which other readings are tried, and so whether an answer is definite. */

const ADD_ON_NAMESPACE =
  /^(?:kube|openshift)-|-system$|ingress|traefik|gateway|monitoring|observability|prometheus|logging|cert-manager/

/** Most policies admit the namespaces of a cluster's add-ons, and no application is installed there. */
export const isAddOnNamespace = (name: string): boolean => ADD_ON_NAMESPACE.test(name)

const ADD_ON_PURPOSES = [/\b(?:ingress|traefik)\b/, /\b(?:monitoring|observability|prometheus|logging)\b/]

/** Whether a chart is an add-on that belongs into a namespace, as "prometheus" does into "monitoring". */
export const isAddOnOf = (chartName: string, namespace: string): boolean =>
  ADD_ON_PURPOSES.some(words => words.test(chartName) && words.test(namespace))
