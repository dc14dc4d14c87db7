import { isSameObject, type KubernetesObject } from '../../objects/object.ts'
import { atEntry } from '../../yaml/path.ts'
import type { Reference } from '../contract/reference.ts'
import { type FileFlag, findServersUsingFile, readServerContext } from './analysis/named-files.ts'
import { isKubeconfig } from './model/kubeconfig.ts'

const FILES: readonly [FileFlag, (referencedObject: KubernetesObject) => boolean][] = [
  ['audit-policy-file', ({ apiVersion = '' }) => apiVersion.startsWith('audit.k8s.io/')],
  ['audit-webhook-config-file', isKubeconfig],
]

/** The flags of kube-apiserver that name files. */
export const findFlagFileReferences = (object: KubernetesObject, servers: readonly KubernetesObject[]): Reference[] =>
  FILES.flatMap(([flag, isContent]) => {
    const given = object.memo(readServerContext)?.flags.given.get(flag)
    const leadsTo = (referencedObject: KubernetesObject) =>
      isContent(referencedObject) &&
      findServersUsingFile(referencedObject.uri, flag, servers).some(server => isSameObject(server, object))
    return given ? [{ object, at: atEntry(given.path), leadsTo }] : []
  })
