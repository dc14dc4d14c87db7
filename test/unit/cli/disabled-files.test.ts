import assert from 'node:assert/strict'
import { test } from 'vitest'
import { type Files, runWith } from '../../support/cli/in-process.ts'
import { flux } from '../workspace/installed/files.ts'

const policy = (port: number, name: string) =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: ${name}}\nspec: {podSelector: {}, ingress: [{ports: [{port: ${port}}]}]}\n`
const INVALID = policy(70000, 'bad')
const APP = { 'app/kustomization.yaml': 'resources: [good.yaml]\n', 'app/good.yaml': policy(80, 'good') }

const DISABLED: Record<string, Files> = {
  'a kustomization leaves out': { ...APP, 'app/bad.yaml': INVALID },
  'only a comment names': {
    ...APP,
    'app/kustomization.yaml': 'resources:\n- good.yaml\n#- ../extra\n',
    'extra/kustomization.yaml': 'resources: [bad.yaml]\n',
    'extra/bad.yaml': INVALID,
  },
  'an unused component has': {
    ...APP,
    'extra/kustomization.yaml':
      'apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\nresources: [bad.yaml]\n',
    'extra/bad.yaml': INVALID,
  },
  'has a syntax error and is left out': { ...APP, 'app/bad.yaml': `${INVALID}status: [\n` },
}

test.for(Object.entries(DISABLED))('An error is a warning in a file that %s', async ([, files]) => {
  const { stdout, status } = await runWith(files, 'check')
  assert.match(stdout, /bad\.yaml:\d+:\d+: warning.*No target applies this file\./)
  assert.equal(status, 0)
})

test('It stays an error if the file is named', async () => {
  assert.equal((await runWith({ ...APP, 'app/bad.yaml': INVALID }, 'check app/bad.yaml')).status, 1)
})

const APPLIED: Record<string, Files> = {
  'another kustomization takes it in': {
    ...APP,
    'app/bad.yaml': INVALID,
    'other/kustomization.yaml': 'resources: [../app/bad.yaml]\n',
  },
  'Flux applies it': { 'clusters/home/app.yaml': flux('app', './app'), 'app/bad.yaml': INVALID },
  'it is a plain file': { ...APP, 'bad.yaml': INVALID },
  'it is an audit policy': {
    ...APP,
    'app/bad.yaml': 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: All}]\n',
  },
}

test.for(Object.entries(APPLIED))('It stays an error if %s', async ([, files]) => {
  assert.equal((await runWith(files, 'check')).status, 1)
})
