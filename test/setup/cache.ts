import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** The developer's own downloads would change answers, so all tests and the programs that they start get an empty cache. */
export default function setup(): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-cache-'))
  process.env.WHICHRULE_CACHE = folder
  return () => rmSync(folder, { recursive: true, force: true })
}
