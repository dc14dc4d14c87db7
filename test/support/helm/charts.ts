/** Small charts in memory. */

import assert from 'node:assert/strict'
import { gzipSync } from 'fflate'
import { runSync } from '../../../server/src/base/task.ts'
import type { ChartFiles } from '../../../server/src/helm/load/load.ts'
import { createRepositoryBudget } from '../../../server/src/helm/model/repository-budget.ts'
import type { ChartFile, Release } from '../../../server/src/helm/model/types.ts'
import { loadHelmChart, renderChart } from '../../../server/src/helm/render/chart.ts'
import { yamlToJson } from '../../../server/src/yaml/parse/to-json.ts'

/** By their path. The chart is in the folder "shop". */
export type Texts = Record<string, string | Uint8Array>

export const chartYaml = (name: string, rest = '', version = '1.0.0'): string =>
  `apiVersion: v2\nname: ${name}\nversion: ${version}\n${rest}`

export const inFolder = (folder: string, texts: Texts): Texts =>
  Object.fromEntries(Object.entries(texts).map(([path, text]) => [`${folder}/${path}`, text]))

export const shop = (texts: Texts): Texts => inFolder('shop', { 'Chart.yaml': chartYaml('shop'), ...texts })

/** One entry of a tar archive in the format ustar, which splits long names. `fields` replace texts at offsets of its header. */
export function tarEntry(path: string, text: string | Uint8Array, fields: Record<number, string> = {}): Buffer {
  const [header, content] = [Buffer.alloc(512), Buffer.from(text)]
  const cut = path.length > 100 ? path.lastIndexOf('/') : -1
  header.write(path.slice(cut + 1), 0)
  header.write(path.slice(0, Math.max(cut, 0)), 345)
  header.write(content.length.toString(8).padStart(11, '0'), 124)
  header.write('        0', 148)
  header.write('ustar\x0000', 257)
  for (const [offset, field] of Object.entries(fields)) header.write(field, Number(offset), 'latin1')
  const checksum = header.reduce((sum, byte) => sum + byte)
  header.write(`${checksum.toString(8).padStart(6, '0')}\0`, 148)
  return Buffer.concat([header, content, Buffer.alloc(-content.length & 511)])
}

export const packEntries = (entries: readonly Buffer[]): Uint8Array =>
  gzipSync(Buffer.concat([...entries, Buffer.alloc(1024)]))

export const pack = (texts: Texts): Uint8Array =>
  packEntries(Object.entries(texts).map(([path, text]) => tarEntry(path, text)))

/** `values` are paths of files, or arguments of --set. */
export function open(texts: Texts, values: readonly string[] = [], more: Partial<Release> = {}) {
  const all = Object.entries(texts).map(
    ([path, text]): ChartFile =>
      typeof text === 'string' ? { path, text: () => text } : { path, text: () => '', bytes: text },
  )
  const files: ChartFiles = {
    at: path => all.find(file => file.path === path),
    below: folder => all.filter(({ path }) => path.startsWith(`${folder}/`)),
    budget: createRepositoryBudget(),
    charts: () => all.filter(({ path }) => path.endsWith('/Chart.yaml')),
  }
  const layers = values.map(set => {
    const file = files.at(set)
    return file ? { file } : { set }
  })
  const chart = loadHelmChart('shop', files)
  assert.ok(chart)
  const release: Release = { name: 'web', namespace: 'prod', kubernetesVersion: '1.34', values: layers, ...more }
  return { chart, files, release, render: () => runSync(renderChart(chart, release)) }
}

/** A chart that prints the result of an expression as the string "result". */
export const expressionChart = (expression: string): Texts =>
  shop({
    'Chart.yaml': chartYaml('shop', 'appVersion: 2.10'),
    'values.yaml': 'name: cart\nport: 8080\nbig: 10000000\nratio: 0.5\nlist: [a, b]\nmap: {b: 2, a: 1}\nempty: {}\n',
    '.helmignore': '# Drafts\n*.old.txt\ndrafts/\n',
    'files/a.txt': 'one\ntwo\n',
    'files/b.conf': 'x=1',
    'files/c.old.txt': '',
    'files/drafts/d.txt': '',
    'templates/_helpers.tpl': '{{ define "greet" }}hello {{ .name }}{{ end }}',
    'templates/_expression.tpl': expression,
    'templates/result.yaml': 'result: {{ include "shop/templates/_expression.tpl" . | toJson }}',
  })

/** The documents of YAML texts as JSON with sorted keys, in a fixed order. */
export function objectsIn(texts: readonly string[]): string[] {
  const values = texts.flatMap(text => {
    const read = yamlToJson(text)
    assert.ok('values' in read, text)
    return read.values.filter(value => value !== null)
  })
  const sortKeys = (_: string, value: unknown) =>
    value && typeof value === 'object' && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort())
      : value
  return values.map(value => JSON.stringify(value, sortKeys)).sort()
}
