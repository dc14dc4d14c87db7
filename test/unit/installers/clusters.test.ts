import { expect, test } from 'vitest'
import { HELM, job, read, SCRIPT, WORKFLOW } from './read-commands.ts'

const [A, B] = ['helm install a charts/app', 'helm install b charts/app']
const USE = 'kubectl config use-context'
const APART = ['@east a', '@west b']

test.each([
  [SCRIPT, `${USE} east\n${A}\nkubectx west\n${B}`, APART],
  [SCRIPT, `${A} --kubeconfig k/east/config\nexport KUBECONFIG=$HOME/west.yaml\n${B}`, APART],
  [
    WORKFLOW,
    job(`steps:\n- run: ${USE} east\n- run: ${A}\n- run: ${USE} west\n- run: ${B}`),
    ['@go@east a', '@go@west b'],
  ],
  ['Makefile', `go:\n\t${USE} east\n\t${A}\n\t${USE} west\n\t${B}`, ['@go@east a', '@go@west b']],
  [SCRIPT, `${USE} east\n${A}\n${B}`, ['a,b']],
  [SCRIPT, `${USE} east\n${A}\nif [ -n "$X" ]; then ${USE} west; fi\n${B}`, ['@east a', '@east+current a,b', 'b']],
  [SCRIPT, `export KUBECONFIG=all.conf\n${A} --kube-context east\n${B}`, ['@east a', '@east+current a,b', 'b']],
])('the clusters of %s: %j', (path, text, plans) =>
  expect(
    read(path, text).map(({ name, releases }) =>
      `${name.slice(path.length)} ${releases.map(each => each.name)}`.trim(),
    ),
  ).toEqual(plans),
)

test.each([
  [`if [ "$1" = local ]; then kind create cluster; fi\n${HELM}`, false],
  [`if [ "$1" = local ]; then kind create cluster; ${HELM}; fi`, true],
  [`if [ -z "$REUSE" ]; then kind create cluster; fi\nkind load docker-image a\n${HELM}`, true],
  [`if ! docker ps | grep -q control-plane; then kind create cluster; fi\n${HELM}`, true],
  [`minikube status || minikube start\n${HELM}`, true],
])('%j is only for a test: %s', (text, isTest) =>
  expect(read(SCRIPT, text).map(({ createsCluster }) => createsCluster)).toEqual([isTest]),
)
