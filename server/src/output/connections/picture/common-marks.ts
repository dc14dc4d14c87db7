import type { Reach } from '../../../api/reach.ts'
import { listAnd } from '../../../base/wording.ts'
import type { Picture, PictureNode } from './picture.ts'

/** A mark in most boxes tells them apart no better than one note that names the exceptions. */
export function moveCommonMarksToNotes({ scope, inScope }: Reach, picture: Picture): Picture {
  const boxes = picture.nodes.filter(({ type, end }) => type === 'workload' && end !== undefined && end < inScope)
  const isCommon = (mark: string) => {
    const { length } = boxes.filter(({ marks }) => marks.includes(mark))
    return length > Math.max(1, boxes.length / 2)
  }
  const commonMarks = [...new Set(boxes.flatMap(({ marks }) => marks))].filter(isCommon)
  return {
    ...picture,
    nodes: picture.nodes.map(node => ({ ...node, marks: node.marks.filter(mark => !commonMarks.includes(mark)) })),
    notes: [...commonMarks.map(mark => describeMark(mark, boxes, scope)), ...picture.notes],
  }
}

/** "Each workload of shop except shop/web: not isolated for egress." */
function describeMark(mark: string, boxes: readonly PictureNode[], scope: string): string {
  const exceptions = boxes.filter(({ marks }) => !marks.includes(mark)).map(({ title }) => title)
  const place = scope === '' ? '' : ` of ${scope}`
  const except = exceptions.length === 0 ? '' : ` except ${listAnd(exceptions)}`
  return `Each workload${place}${except}: ${mark}.`
}
