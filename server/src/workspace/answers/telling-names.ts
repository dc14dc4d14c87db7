/** What names suggest. This only decides which other readings are tried, and so whether an answer is definite. */

const SAMPLE_PATH =
  /(?:^|[/._-])(?:examples?|samples?)(?:$|[/._-])|(?:^|\/)(?:ci|docs?|e2e|(?:unit)?tests?|testdata)\//i

/** Whether a relative path says that no one installs the file as it is: ci/rbac.yaml, values.example.yaml. */
export const isSamplePath = (path: string): boolean => SAMPLE_PATH.test(path)

const ADD_ON_NAMESPACE =
  /^(?:kube|openshift)-|-system$|ingress|traefik|gateway|monitoring|observability|prometheus|logging|cert-manager/

/** Most policies admit the namespaces of a cluster's add-ons, and no application is installed there. */
export const isAddOnNamespace = (name: string): boolean => ADD_ON_NAMESPACE.test(name)

const ADD_ON_PURPOSES = [/\b(?:ingress|traefik)\b/, /\b(?:monitoring|observability|prometheus|logging)\b/]

/** Whether a chart is an add-on that belongs into a namespace, as "prometheus" does into "monitoring". */
export const isAddOnOf = (chartName: string, namespace: string): boolean =>
  ADD_ON_PURPOSES.some(words => words.test(chartName) && words.test(namespace))

/** "prod-mail" and "env/mail.yaml" have the name "mail", and "gmail" does not. */
export const hasNameAsWords = (text: string, name: string): boolean =>
  `-${text}-`.replaceAll(/[/._]/g, '-').includes(`-${name.replaceAll(/[._]/g, '-')}-`)
