/** Checks the built-in tables of resources and default roles against a new cluster. */
import assert from 'node:assert/strict'
import { afterAll, beforeAll } from 'vitest'
import resources from '../../server/src/kubernetes/data/resources.json' with { type: 'json' }
import { type DefaultRule, defaultRulesAt, defaultSubjectsOf } from '../../server/src/kubernetes/default-roles.ts'
import { createResourceTable, type Served } from '../../server/src/kubernetes/resource-table.ts'
import { type Comparison, compare } from './comparison.ts'
import { type Cluster, startCluster } from './control-plane/cluster.ts'
import { minor } from './control-plane/programs.ts'

let cluster: Cluster

beforeAll(async () => {
  cluster = await startCluster()
})

afterAll(() => cluster?.stop())

interface Discovered {
  name: string
  kind: string
  namespaced: boolean
  verbs: string[]
  shortNames?: string[]
}

compare('the table of resources', async () => {
  const { groups } = await get<{ groups: { versions: { groupVersion: string }[] }[] }>('/apis')
  const real: string[] = []
  for (const version of ['v1', ...groups.flatMap(({ versions }) => versions.map(one => one.groupVersion))]) {
    const list = await get<{ resources: Discovered[] }>(version === 'v1' ? '/api/v1' : `/apis/${version}`)
    real.push(...list.resources.flatMap(resource => describeResource(version, resource)))
  }
  const isServed = ({ introduced, removed = Number.POSITIVE_INFINITY }: Served) =>
    introduced <= minor && minor < removed
  const builtIn = createResourceTable(resources, 'kube-apiserver').resources.filter(
    ({ origin }) => origin !== 'metrics-server',
  )
  const listed = builtIn.filter(isServed).flatMap(row =>
    row.versions.filter(isServed).flatMap(({ version }) => {
      const { group, resource, kind, namespaced } = row
      const groupVersion = group === '' ? version : `${group}/${version}`
      const own = { name: resource, kind, namespaced, verbs: [...row.verbs], shortNames: [...row.shortNames] }
      // The table also has alpha and beta versions, most of which are off by default.
      if (!/^v\d+$/.test(version) && !real.includes(`${groupVersion} ${resource} kind ${kind}`)) return []
      const subresources = [...row.subresources.values()]
        .filter(isServed)
        .map(({ name, kind, verbs }) => ({ name: `${resource}/${name}`, kind, namespaced, verbs: [...verbs] }))
      return [own, ...subresources].flatMap(one => describeResource(groupVersion, one))
    }),
  )
  return compareFacts(listed, real)
})

const describeResource = (version: string, { name, kind, namespaced, verbs, shortNames = [] }: Discovered): string[] =>
  [
    `kind ${kind}`,
    namespaced ? 'namespaced' : 'cluster-scoped',
    ...verbs.map(verb => `verb ${verb}`),
    ...shortNames.map(shortName => `short name ${shortName}`),
  ].map(fact => `${version} ${name} ${fact}`)

interface Named {
  name: string
  namespace?: string
}

interface RoleOrBinding {
  metadata: Named
  rules?: Partial<DefaultRule>[] | null
  roleRef?: Named
  subjects?: (Named & { kind: string })[]
}

compare('the table of default roles', async () => {
  const real: string[] = []
  for (const resource of ['clusterroles', 'roles', 'clusterrolebindings', 'rolebindings']) {
    const { items } = await get<{ items: RoleOrBinding[] }>(`/apis/rbac.authorization.k8s.io/v1/${resource}`)
    real.push(...items.flatMap(describeObject))
  }
  const listed = [...defaultRulesAt(minor)].flatMap(([role, rules]) => [
    ...rules.flatMap(rule => describeRule(role, rule)),
    ...defaultSubjectsOf(role, minor).map(subject => `${role} for ${subject}`),
  ])
  return compareFacts(listed, real)
})

function describeObject({ metadata, rules, roleRef, subjects = [] }: RoleOrBinding): string[] {
  const role = [metadata.namespace ?? [], (roleRef ?? metadata).name].flat().join('/')
  const users = subjects.map(({ kind, namespace, name }) =>
    kind === 'ServiceAccount' ? `User system:serviceaccount:${namespace}:${name}` : `${kind} ${name}`,
  )
  return [...(rules ?? []).flatMap(rule => describeRule(role, rule)), ...users.map(user => `${role} for ${user}`)]
}

function describeRule(role: string, rule: Partial<DefaultRule>): string[] {
  const { verbs = [], apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule
  const types = apiGroups.flatMap(group => resources.map(resource => (group ? `${resource}.${group}` : resource)))
  const named = resourceNames.length > 0 ? types.flatMap(type => resourceNames.map(name => `${type} ${name}`)) : types
  return verbs.flatMap(verb =>
    [...named, ...nonResourceURLs].map(requestTarget => `${role} can ${verb} ${requestTarget}`),
  )
}

function compareFacts(listed: readonly string[], real: readonly string[]): Comparison {
  const facts = [...new Set([...listed, ...real])]
  const answer = (side: readonly string[], fact: string) => (side.includes(fact) ? 'yes' : 'no')
  const answers = facts.map(fact => ({ case: fact, whichrule: answer(listed, fact), real: answer(real, fact) }))
  return { cases: facts.length, differences: answers.filter(({ whichrule, real }) => whichrule !== real) }
}

async function get<T>(path: string): Promise<T> {
  const { status, text } = await cluster.request({ path })
  assert.equal(status, 200, text)
  return JSON.parse(text)
}
