import { isKnownGroup, resourceIn, resourcesInGroup } from '../../../kubernetes/resources.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { RequestAttributes } from '../../../request/normalize.ts'
import { urlPrefix } from '../../access-lists/url-patterns.ts'
import type { AuditRule } from '../model.ts'
import * as part from './boxes.ts'
import type { Stage } from './distinct-requests.ts'
import { unlisted } from './unlisted.ts'

export const OBJECT: RequestAttributes = {
  ...{ user: 'alice', groups: [], verb: '', resourceRequest: true, path: '' },
  ...{ apiGroup: '', apiVersion: '', resource: '', subresource: '', namespace: '', name: '' },
}
export const URL: RequestAttributes = { ...OBJECT, resourceRequest: false }

type StageValues = Stage['values']

/** Each text, and one that no rule has. */
const withOther = (key: keyof typeof OTHER, common: readonly string[], listed: readonly string[]): StageValues =>
  [...new Set([...common, ...listed, unlisted(OTHER[key], listed)])].map(value => ({ [key]: value }))

const OTHER = {
  apiGroup: 'example.com',
  resource: 'widgets',
  subresource: 'anything-else',
  namespace: 'elsewhere',
  name: 'other',
}

/** Resources of a group, for examples. */
const someOf = (group: string): string[] =>
  resourcesInGroup(group)
    .map(({ resource }) => resource)
    .slice(0, 3)

const VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection']

/** For an OPTIONS request. */
const NO_VERB = ''

export function resourceStages(rules: readonly AuditRule[], version: Minor, senders: StageValues): Stage[] {
  const entries = rules.flatMap(rule => rule.resources)
  const groups = [...new Set(entries.map(({ group }) => group))].filter(group => group !== '*')
  const patterns = entries.flatMap(({ resources }) => resources)
  const parts = (at: 0 | 1) => patterns.flatMap(pattern => pattern.split('/')[at] ?? []).filter(text => text !== '*')
  return [
    { ...part.SENDER, values: senders, kindOf: ({ user }) => (user === undefined ? 'failed' : '') },
    { ...part.VERB, values: [...VERBS, NO_VERB].map(verb => ({ verb })), kindOf: ({ verb = '' }) => verb },
    {
      ...part.API_GROUP(version),
      values: withOther('apiGroup', ['', 'apps'], groups),
      // kube-apiserver does not read the bodies of aggregated API servers.
      kindOf: ({ apiGroup = '' }) => (apiGroup.endsWith('metrics.k8s.io') ? 'aggregated' : ''),
    },
    {
      ...part.RESOURCE,
      values: withOther('resource', ['pods', ...['', 'apps', ...groups].flatMap(someOf)], parts(0)),
      isUsual: ({ apiGroup, resource }) => !isKnownGroup(apiGroup) || resourceIn(apiGroup, resource) !== undefined,
    },
    {
      ...part.SUBRESOURCE,
      values: withOther('subresource', ['', 'status', 'exec'], parts(1)),
      kindOf: ({ subresource = '' }) => (STREAMS.has(subresource) ? 'stream' : ''),
    },
    {
      ...part.NAMESPACE,
      values: withOther(
        'namespace',
        ['shop', ''],
        rules.flatMap(({ namespaces }) => namespaces),
      ),
    },
    {
      ...part.NAME,
      values: withOther(
        'name',
        ['x', ''],
        entries.flatMap(({ resourceNames }) => resourceNames),
      ),
      isPossible: ({ verb, subresource, name }) => name === '' || subresource !== '' || !NAMELESS.has(verb),
    },
  ]
}

const STREAMS = new Set(['attach', 'exec', 'log', 'portforward', 'proxy'])
const NAMELESS = new Set(['create', 'deletecollection'])

export function urlStages(rules: readonly AuditRule[], _: Minor, senders: StageValues): Stage[] {
  const urls = rules.flatMap(({ nonResourceURLs }) => nonResourceURLs)
  // The last paths represent those that no rule lists, also below a prefix.
  const paths = [...urls, '/*', '/debug/pprof/*'].flatMap(url => {
    const prefix = urlPrefix(url)
    return prefix === undefined
      ? [url]
      : [prefix, `${prefix}${prefix.endsWith('/') ? '' : '/'}x`, `${prefix}x`, unlisted(`${prefix}~`, urls)]
  })
  const isUrl = (path: string): boolean => path.startsWith('/')
  const verbs = [...new Set(['get', 'post', ...rules.flatMap(rule => rule.verbs), 'options'])]
  return [
    { ...part.SENDER, values: senders, kindOf: ({ user }) => (user === undefined ? 'failed' : '') },
    { ...part.VERB, values: verbs.map(verb => ({ verb })), kindOf: ({ verb }) => (verb === 'watch' ? 'watch' : '') },
    {
      ...part.URL_PATH,
      values: [...new Set(['/version', '/debug/pprof/heap', ...paths.filter(isUrl)])].map(path => ({ path })),
      kindOf: ({ path = '' }) => (path.startsWith('/debug/pprof/') ? 'profile' : ''),
    },
  ]
}
