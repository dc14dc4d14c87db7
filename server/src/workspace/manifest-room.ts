import { INPUT_LIMITS } from '../base/limits.ts'
import { mayBeManifest } from './supported-objects.ts'

/** Limits the total size of the manifests that are found in folders. Returns whether there is room for another text. */
export function createManifestRoom(): (uri: string, text: string) => boolean {
  const sizes = new Map<string, number>()
  let sum = 0
  return (uri, text) => {
    const size = mayBeManifest({ uri, text }) ? text.length : 0
    const others = sum - (sizes.get(uri) ?? 0)
    const fits = others + size <= INPUT_LIMITS.manifestsLength
    sizes.set(uri, fits ? size : 0)
    sum = others + (fits ? size : 0)
    return fits
  }
}
