import { readdirSync, readFileSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { gzipSync } from 'node:zlib'

function headerOf(name: string, size: number): Buffer {
  const header = Buffer.alloc(512)
  header.write(name)
  header.write('0000644', 100)
  header.write(size.toString(8).padStart(11, '0'), 124)
  // The checksum counts its own field as spaces. "0" is the type of a regular file.
  header.write(`${' '.repeat(8)}0`, 148)
  header.write('ustar\u000000', 257)
  const checksum = header.reduce((sum, byte) => sum + byte, 0)
  header.write(`${checksum.toString(8).padStart(6, '0')}\0`, 148)
  return header
}

/** A .tgz file with exactly these paths, also if no real program would write them. */
export function archiveOf(files: Record<string, string>): Buffer {
  const members = Object.entries(files).flatMap(([name, text]) => {
    const content = Buffer.from(text)
    return [headerOf(name, content.length), content, Buffer.alloc((512 - (content.length % 512)) % 512)]
  })
  return gzipSync(Buffer.concat([...members, Buffer.alloc(1024)]))
}

/** A chart whose only template is this text. */
export const packageChart = (name: string, version: string, template: string): Buffer =>
  archiveOf({
    [`${name}/Chart.yaml`]: `apiVersion: v2\nname: ${name}\nversion: ${version}\n`,
    [`${name}/templates/objects.yaml`]: template,
  })

/** Packs the chart in a subfolder of `parent`, without the program tar. */
export function packChart(parent: string, chart: string): Buffer {
  const entries = readdirSync(join(parent, chart), { recursive: true, withFileTypes: true })
  const paths = entries.filter(entry => entry.isFile()).map(entry => join(entry.parentPath, entry.name))
  const toMember = (path: string) => [relative(parent, path).replaceAll(sep, '/'), readFileSync(path, 'utf8')]
  return archiveOf(Object.fromEntries(paths.map(toMember)))
}
