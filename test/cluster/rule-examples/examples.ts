/** The examples of the rule pages, classified by their content according to the real program that reads them. */
import { parseAllDocuments } from 'yaml'
import { check } from '../../../server/src/index.ts'
import { minorOfVersion } from '../../../server/src/kubernetes/version.ts'
import { rulePages } from '../../../server/src/rules/index.ts'
import { minor } from '../control-plane/programs.ts'

/** The fields of a document that the tests read. */
export interface Manifest {
  readonly apiVersion?: string
  readonly kind?: string
  readonly metadata?: { readonly namespace?: string }
  readonly [field: string]: unknown
}

export interface Example {
  /** "Correct: audit/blind-spot" */
  readonly title: string
  readonly isCorrect: boolean
  readonly text: string
  readonly manifests: readonly Manifest[]
  /** What is in the cluster before the example is applied. */
  readonly before: string | undefined
  /** The version that the page is about, or undefined for the newest. */
  readonly version: string | undefined
  readonly category: Category
}

export type Category =
  | 'objects'
  | 'audit policy'
  | 'flags'
  | 'configuration of Whichrule'
  | 'template'
  | 'for a newer version'
  | 'custom resource without a definition'

/** A text that is not valid YAML has none. Kubernetes reads YAML 1.1. */
function parseManifests(text: string): Manifest[] {
  const documents = parseAllDocuments(text, { version: '1.1', logLevel: 'error' })
  return documents.some(({ errors }) => errors.length > 0) ? [] : documents.map(document => document.toJS() ?? {})
}

/** Groups of Kubernetes have no dot, or end in k8s.io. Those of the Gateway API, admin policies and snapshots are add-ons. */
export const isCustomResource = ({ apiVersion = '' }: Manifest): boolean =>
  apiVersion.includes('.') &&
  !/(?<!gateway\.networking|policy\.networking|snapshot\.storage)\.k8s\.io\//.test(apiVersion)

/** No other file has rules but no metadata, so a policy is also recognized without its kind, or with a syntax error. */
const isAuditPolicy = (text: string): boolean =>
  /apiVersion: audit\.k8s\.io\//.test(text) || (/^rules:/m.test(text) && !/^metadata:/m.test(text))

function categorize({ exampleFile, docs }: (typeof rulePages)[number], text: string): Category {
  if (exampleFile !== undefined) return 'configuration of Whichrule'
  if (text.includes('{{')) return 'template'
  if (docs.version !== undefined && minorOfVersion(docs.version) > minor) return 'for a newer version'
  const manifests = parseManifests(text)
  if (manifests.some(({ kind }) => kind === 'ClusterConfiguration')) return 'flags'
  if (isAuditPolicy(text)) return 'audit policy'
  return manifests.length > 0 && manifests.every(isCustomResource) ? 'custom resource without a definition' : 'objects'
}

export const examples: readonly Example[] = rulePages.flatMap(page =>
  Object.entries({ Reported: page.docs.bad, Correct: page.docs.good }).flatMap(([heading, text]) => {
    if (text === undefined) return []
    const category = categorize(page, text)
    return {
      title: `${heading}: ${page.id}`,
      isCorrect: heading === 'Correct',
      text,
      manifests: parseManifests(text),
      before: page.docs.before,
      version: page.docs.version,
      category,
    }
  }),
)

/** Why Whichrule expects a real program to reject the example, or undefined if it does not. */
export function predictRejection({ text, before }: Example, kubernetesVersion: string | undefined): string | undefined {
  const uri = 'example.yaml'
  const baseline = before === undefined ? [] : [{ uri, text: before }]
  const options = { baseline, ...(kubernetesVersion !== undefined && { kubernetesVersion }) }
  return check([{ uri, text }], options).find(({ apiServer }) => apiServer?.fatal)?.message
}
