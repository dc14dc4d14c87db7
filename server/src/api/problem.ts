import type { BucketPermission } from './bucket-permission.ts'
import type { ApiRequest } from './request.ts'
import type { TargetDefinition } from './target.ts'
import type { Range, SourceText, TextEdit } from './text.ts'

export type Severity = 'error' | 'warning' | 'information' | 'hint'

/**
 * A set of rules. "recommended" is always on. "security" finds what works as written but is risky, and "tidy" finds text
 * without effect.
 */
export type Preset = 'recommended' | 'security' | 'tidy'

export interface CheckOptions {
  /** A name, or a definition that replaces the search. What other targets build from the files is not checked. */
  target?: string | TargetDefinition | undefined
  /**
   * "1.37" (default: the newest) or a range "1.33-1.37", which reports problems in any of its versions. A version that is
   * newer than the known ones is treated as the newest, and `check` reports config/newer-version.
   */
  kubernetesVersion?: string
  /** Feature gates that differ from the defaults of the version. */
  featureGates?: Record<string, boolean>
  /** The presets to turn on in addition to "recommended". */
  presets?: readonly Preset[]
  /** The severity of single rules by id. It also turns on a rule whose preset is off. */
  rules?: Record<string, Severity | 'off'>
  /**
   * The files before the change, to check immutable fields, ratcheting validation and two-step rollouts. Objects are
   * matched by API group, kind, namespace and name. Fields that the server sets (resourceVersion, uid, …) are not
   * required.
   */
  baseline?: SourceText[]
  /** The namespace that the files are applied to, which is that of objects without one. Default: unknown. */
  namespace?: string
  /** The names that the label-permission webhook uses. Default: those of SD-EWAN. */
  bucketPermission?: Partial<BucketPermission>
  /** Read the file as --audit-policy-file does, regardless of its apiVersion and kind. */
  as?: 'audit-policy'
}

export interface Problem {
  /** 'audit/unreachable-rule', 'apiserver/invalid', 'yaml/syntax', 'config/…', 'suppression/unused'. */
  rule: string
  severity: Severity
  message: string
  uri: string
  /** The 0-based index of the document in the file. */
  document: number
  kind: string
  /**
   * `.key` for [A-Za-z_][A-Za-z0-9_]*, `['key']` for any other YAML key, `[n]` for items; `["key"]` and `[n]` inside a
   * JSON string.
   */
  path: string
  range: Range
  /** For a version range: the versions with the problem, if not all have it: "1.33-1.35". */
  versions?: string
  apiServer?: ApiServerVerdict
  related?: RelatedPlace[]
  tags?: ProblemTag[]
  fixes: Fix[]
  /** A request whose explanation shows the cause. */
  request?: string
  /** For a missing permission: the requests that the program will be denied. `allow` has the edits for them. */
  missingRequests?: readonly ApiRequest[]
  /** The rule's page, relative to the package: 'docs/rules/audit/unreachable-rule.md'. */
  docs: string
}

/**
 * "deprecated" marks a removed API. A "consequence" follows from another reported problem: editors fade it, other reports
 * omit it.
 */
export type ProblemTag = 'unnecessary' | 'deprecated' | 'consequence'

export interface RelatedPlace {
  uri: string
  range: Range
  message: string
}

export type FieldErrorType =
  | 'Required'
  | 'Invalid'
  | 'NotSupported'
  | 'Forbidden'
  | 'Duplicate'
  | 'TooLong'
  | 'UnknownField'
  | 'DuplicateField'
  | 'Decode'
  | 'YAML'
  | 'NoKindMatch'
  | 'MissingTypeMeta'
  | 'Warning'

/** Set if the API server (or the audit policy loader) reports this problem. */
export interface ApiServerVerdict {
  /** The type of the field error, or the earlier stage that fails. */
  type: FieldErrorType
  /**
   * The path in the server's message ("spec.attachedRequired", "rules[0].resources.group"). NoKindMatch: "apiVersion";
   * MissingTypeMeta: "kind" or "apiVersion"; YAML: "".
   */
  path: string
  stage: 'yaml' | 'discovery' | 'decode' | 'strict' | 'version' | 'validation' | 'empty' | 'accepted'
  /** The server's message, if known. */
  message?: string
  /** The server rejects the object, or the policy file, because of it. */
  fatal: boolean
  warningKind?: 'ambiguous' | 'nonstandard' | 'noncanonical' | 'unset'
  /** What the server's warning suggests instead. */
  suggest?: string[]
}

export interface ProposedFix {
  title: string
  /** An editor lists it before other fixes. */
  preferred: boolean
  edits: (TextEdit & { uri: string })[]
}

export interface Fix extends ProposedFix {
  /**
   * A preferred fix that changes nothing but what the problem is about: no request is recorded less, no connection is
   * allowed in addition, and no subject gains a right. "Fix All", fix on save and --fix apply these, and no others.
   */
  safe: boolean
  /** Why a preferred fix is not safe. */
  risk?: FixRisk | undefined
}

/** What a fix would do that the author of a file has to decide. */
export type FixRisk =
  | 'log less'
  | 'allow more'
  | 'grant more'
  /** A role loses an entry. Even one that matches no request is needed to create a role or a binding with it. */
  | 'grant less'
  | 'change a level'
  | 'change the list of rules'
  | 'add or remove objects'
  /** Of an object that the API server rejects, more than one key or value. */
  | 'change more than a word'
  | 'depend on a template'
  | 'take too long to check'
