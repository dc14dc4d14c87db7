/** Finds the files that Terraform only puts into Secrets and ConfigMaps. */

import { RenderError } from '../../helm/model/failure.ts'
import { readYamlValues } from '../../helm/model/read-values.ts'
import { NOWHERE } from '../../helm/model/trace.ts'
import { helmValueAt, isDict, type Value } from '../../helm/model/value.ts'
import { canBecomeText, hasPlaceholder } from '../../yaml/placeholder.ts'
import { attempt } from '../attempt.ts'
import type { InstalledManifest } from '../plan.ts'

const textOf = ({ content }: InstalledManifest): string => ('file' in content ? content.file.text() : content.text)

/** Flux can read these objects as the values of a release, or as the variables of manifests. */
export const canReadSettings = (manifest: InstalledManifest): boolean =>
  /valuesFrom|substituteFrom/.test(textOf(manifest))

/** The operators of these custom resources only copy secrets. Any other one may grant access. */
const SECRET_KIND = /^(?:Push|External|Sealed)?Secret$/

function isPassiveObject(object: Value): boolean {
  if (!isDict(object) || object.keys().some(hasPlaceholder)) return false
  const [kind, name] = [helmValueAt(object, ['kind']), helmValueAt(object, ['metadata', 'name'])]
  if (typeof kind === 'string' && SECRET_KIND.test(kind)) return true
  return kind === 'ConfigMap' && typeof name === 'string' && !canBecomeText(name, 'aws-auth')
}

/** A token of a service account or of a new node, or a cluster or repository of Argo CD. */
const ACTIVE_SECRET = /service-account-token|bootstrap\.kubernetes\.io|argoproj\.io\/secret-type/

export function isPassiveManifest(manifest: InstalledManifest): boolean {
  const text = textOf(manifest)
  if (!/Secret|ConfigMap/.test(text) || ACTIVE_SECRET.test(text)) return false
  const objects = attempt(() => [...readYamlValues(text, NOWHERE)])
  return !(objects instanceof RenderError) && objects.length > 0 && objects.every(isPassiveObject)
}
