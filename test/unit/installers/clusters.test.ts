import { expect, test } from 'vitest'
import { HELM, job, read, SCRIPT, WORKFLOW } from './read-commands.ts'

const [A, B] = ['helm install a charts/app', 'helm install b charts/app']
const USE = 'kubectl config use-context'
const APART = ['@east a', '@west a']

test.each([
  [SCRIPT, `${USE} east\n${A}\nkubectx west\n${A}`, APART],
  [SCRIPT, `${A} --kubeconfig k/east/config\nexport KUBECONFIG=$HOME/west.yaml\n${A}`, APART],
  [
    WORKFLOW,
    job(`steps:\n- run: ${USE} east\n- run: ${A}\n- run: ${USE} west\n- run: ${A}`),
    ['@go@east a', '@go@west a'],
  ],
  ['Makefile', `go:\n\t${USE} east\n\t${A}\n\t${USE} west\n\t${A}`, ['@go@east a', '@go@west a']],
  [SCRIPT, `${USE} east\n${A}\n${B}`, ['a,b']],
  [SCRIPT, `${USE} admin\n${A}\n${USE} deployer\n${B}`, ['a,b']],
  [SCRIPT, `${USE} east\n${A}\naws eks update-kubeconfig --name east\n${B}`, ['a,b']],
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
  [`if [ -n "$CI" ]; then k3d cluster create; else kind create cluster; fi\n${HELM}`, true],
  [`case $1 in up) kind create cluster; ${HELM};; restart) ${HELM};; esac`, true],
  [`minikube status || minikube start\n${HELM}`, true],
])('%j is only for a test: %s', (text, isTest) =>
  expect(read(SCRIPT, text).map(({ createsCluster }) => createsCluster)).toEqual([isTest]),
)
