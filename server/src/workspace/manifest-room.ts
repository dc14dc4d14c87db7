import { INPUT_LIMITS } from '../base/limits.ts'
import { parsedLength } from '../yaml/stream.ts'
import { mayBeManifest } from './supported-objects.ts'

/**
 * Limits the total size of the manifests discovered in folders. The returned function adds a file, or returns false if
 * the file does not fit.
 */
export function createManifestSizeLimiter(): (uri: string, text: string) => boolean {
  const sizes = new Map<string, number>()
  /**
   * The files that are still counted at their full length. Their parsed length is only measured once the limit is
   * exceeded.
   */
  const unmeasured = new Map<string, string>()
  let sum = 0
  const setSize = (uri: string, size: number) => {
    sum += size - (sizes.get(uri) ?? 0)
    sizes.set(uri, size)
  }
  return (uri, text) => {
    setSize(uri, text.length)
    unmeasured.set(uri, text)
    for (const [unmeasuredUri, content] of unmeasured) {
      if (sum <= INPUT_LIMITS.manifestsLength) break
      setSize(unmeasuredUri, mayBeManifest({ uri: unmeasuredUri, text: content }) ? parsedLength(content) : 0)
      unmeasured.delete(unmeasuredUri)
    }
    const fits = sum <= INPUT_LIMITS.manifestsLength
    if (!fits) setSize(uri, 0)
    return fits
  }
}
