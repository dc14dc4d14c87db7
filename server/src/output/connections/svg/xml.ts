import { escapeXml } from '../../../base/escape-xml.ts'

type Attributes = Readonly<Record<string, string | number | undefined>>

/** An element whose content is XML already; attributes without a value are left out. */
export function xmlElement(name: string, attributes: Attributes, content = ''): string {
  const words = Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : [` ${key}="${escapeXml(String(value))}"`],
  )
  return `<${name}${words.join('')}${content === '' ? '/>' : `>${content}</${name}>`}`
}
