import assert from 'node:assert/strict'
import { test } from 'vitest'
import { readClusterHints } from '../../../server/src/cluster/hints/hints.ts'

const hintsOf = (text: string) =>
  readClusterHints({ listTexts: () => [{ name: 'file', path: 'file', text: () => text }] })

const rangesIn = (text: string) =>
  hintsOf(text)
    .listPodRanges()
    .map(({ cidr }) => cidr.text)

test.each([
  'networking:\n  podSubnet: "POD"\n  serviceSubnet: 10.96.0.0/12',
  'network:\r\n  podSubnets:\r\n  - POD\r\n  serviceSubnets:\r\n  - 10.96.0.0/12',
  'clusterPodNets: ["POD"]',
  'kube_pods_subnet: POD # not 10.96.0.0/12',
  'kubeadm init --pod-network-cidr=POD --service-cidr=10.96.0.0/12',
  'k3s server --cluster-cidr POD --service-cidr 10.96.0.0/12',
  'k3s server --cluster-cidr \\\n  POD \\\n  --service-cidr 10.96.0.0/12',
  'gcloud container clusters create a --cluster-ipv4-cidr POD',
  '- --cluster-cidr=POD\n- --service-cluster-ip-range=10.96.0.0/12',
  'cluster-cidr: POD',
  `POD_CIDR="\${POD_CIDR:-POD}"`,
  'POD_CIDR ?= POD',
  'data:\n  CLUSTER_POD_CIDR: POD\n  CLUSTER_SERVICE_CIDR: 10.96.0.0/12',
  'operator:\n  clusterPoolIPv4PodCIDRList: ["POD"]',
  'helm install a b --set ipam.operator.clusterPoolIPv4PodCIDRList={POD} --set a=10.96.0.0/12',
  'cluster-pool-ipv4-cidr: POD',
  '- name: CALICO_IPV4POOL_CIDR\n  value: "POD"\n- name: B\n  value: 10.96.0.0/12',
  'calicoNetwork:\n  ipPools:\n  - blockSize: 26\n    cidr: POD',
  'apiVersion: crd.projectcalico.org/v1\nkind: IPPool\nmetadata: {name: a}\nspec:\n  cidr: POD',
  'net-conf.json: |\n  {\n    "Network": "POD",\n    "Backend": {}\n  }',
  'clusterNetwork:\n- cidr: POD\nserviceNetwork:\n- 10.96.0.0/12',
  'clusterNetwork:\n  pods:\n    cidrBlocks:\n    - POD\n  services:\n    cidrBlocks: [10.96.0.0/12]',
  'network_profile {\n  pod_cidr     = "POD"\n  service_cidr = "10.96.0.0/12"\n}',
  'variable "pod_cidr" {\n  type = string\n  default = "POD"\n}\nvariable "b" {\n  default = "10.96.0.0/12"\n}',
  'secondary_ip_range {\n  range_name    = "gke-pods"\n  ip_cidr_range = "POD"\n}',
])('finds the pod range in %j', text => {
  assert.deepEqual(rangesIn(text.replace(/\bPOD\b/, '172.20.0.0/16')), ['172.20.0.0/16'])
})

test('finds both ranges of a dual-stack cluster', () => {
  assert.deepEqual(rangesIn('podSubnet: 10.8.0.0/16,fd00:8::/56'), ['10.8.0.0/16', 'fd00:8::/56'])
})

test.each([
  '# podSubnet: 10.8.0.0/16',
  'serviceSubnet: 10.8.0.0/16',
  'vpc_cidr = "10.8.0.0/16"',
  'service-cluster-cidr: 10.8.0.0/16',
  'podCIDR: ""\nserviceCIDR: 10.8.0.0/16',
  'k3s server --cluster-cidr $A --service-cidr 10.8.0.0/16',
  'pods:\n  allow:\n  - cidr: 10.8.0.0/16',
  'apiVersion: metallb.io/v1beta1\nkind: IPAddressPool\nspec:\n  addresses: [10.8.0.0/16]',
])('finds no pod range in %j', text => {
  assert.deepEqual(rangesIn(text), [])
})

const labelsIn = (text: string) =>
  hintsOf(text)
    .listNamespaceLabels()
    .map(({ namespaces = '?', keys = '?', values = '?' }) => `${namespaces} ${keys}=${values}`)

test.each([
  ['kubectl label namespace field name=harvest', 'field name=harvest'],
  ['kubectl --context "$C" label --overwrite ns/field "name=harvest" > /dev/null || true', 'field name=harvest'],
  ['\t$(KUBECTL) label namespaces field mill \\\n\t  name=harvest --context $(C)', 'field,mill name=harvest'],
  ['run(["kubectl", "label", "ns", "field", "name=harvest"], check=True)', 'field name=harvest'],
  ['kubectl create ns field --dry-run=client -o yaml | kubectl label --local -f - name=harvest', 'field name=harvest'],
  ['oc label ns --all name=harvest', 'all name=harvest'],
  ['kubectl label ns "$1" name=harvest', '? name=harvest'],
  ['cmd: kubectl label ns {{ item }} name=harvest', '? name=harvest'],
  [`NS=field\nkubectl label ns "\${NS}" name=harvest`, 'field name=harvest'],
  ['NS ?= field\na:\n\tkubectl label ns $(NS) name=harvest', 'field name=harvest'],
  ['for ns in field mill; do kubectl label ns $ns team=a; done', 'field,mill team=a'],
  [`kubectl label ns $NS name=\${NS}`, '? name=name'],
  ['kubectl label ns field name=$TEAM', 'field name=?'],
  ['kubectl label ns field $LABELS', 'field ?=?'],
  [`kubectl patch ns field -p '{"metadata":{"labels":{"name":"harvest"}}}'`, 'field name=harvest'],
  [
    'kubectl apply -f - <<EOF\nkind: Namespace\nmetadata:\n  labels:\n    name: harvest\n  name: field\nEOF',
    'field name=harvest',
  ],
  ['kind: Namespace\nmetadata: {name: field, labels: {name: harvest}}', 'field name=harvest'],
  [
    'destination:\n  namespace: "{{ app }}"\nsyncPolicy:\n  managedNamespaceMetadata:\n    labels:\n      name: harvest\n  a: b',
    '? name=harvest',
  ],
])('finds the label in %j', (text, label) => {
  assert.deepEqual(labelsIn(text), [label])
})

test.each([
  '# kubectl label ns field name=harvest',
  'kubectl label pod web --namespace field name=harvest',
  'kubectl label node a name=harvest',
  'kubectl label ns field name-',
  'kind: Namespace\nmetadata: {name: field}\n---\nkind: Pod\nmetadata:\n  labels: {name: harvest}',
])('finds no label in %j', text => {
  assert.deepEqual(labelsIn(text), [])
})

test.each([
  'chart: cilium',
  'chart      = "cilium"',
  'chart: cilium/cilium',
  'url: oci://quay.io/cilium/charts/cilium',
  'helmCharts:\n- name: cilium\n  version: 1.18.0\n  repo: https://helm.cilium.io',
  'helm upgrade --install cni cilium/cilium -n kube-system',
  'cilium install --wait',
  'image: quay.io/cilium/cilium:v1.18.0',
  'cni:\n- cilium',
  'kube_network_plugin: cilium',
  'minikube start --cni=cilium',
  'datapath_provider = "ADVANCED_DATAPATH"',
])('%j installs Cilium', text => {
  assert.match(hintsOf(text).findCilium() ?? '', /^file:\d$/)
})

test.each([
  '# chart: cilium',
  'helm install tetragon cilium/tetragon',
  'helm repo add cilium https://helm.cilium.io',
  'url: https://github.com/cilium/cilium',
  'chart: cilium-dashboards',
  'note: see cilium/cilium#20550',
  'chart: cilium\nvalues:\n  policyCIDRMatchMode: [nodes]',
])('%j installs no Cilium whose ipBlocks miss the nodes', text => {
  assert.equal(hintsOf(text).findCilium(), undefined)
})
