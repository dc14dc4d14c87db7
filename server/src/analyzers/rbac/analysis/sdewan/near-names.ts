import { editDistance } from '../../../../kubernetes/nearest.ts'

/** Only letters and digits, in lowercase: "Sdewan_Bucket.Type" and "sdewan-bucket-type" are the same. */
const letters = (name: string): string => name.toLowerCase().replace(/[^a-z0-9]/g, '')

/** The number of typos allowed for a name of this length: a short name may resemble another word. */
function maxTypos(length: number): number {
  if (length < 8) return 1
  return length < 14 ? 2 : 3
}

/** Whether a different name was intended as this one: other separators, uppercase letters, a prefix, a few typos. */
export function isNearName(written: string, name: string): boolean {
  if (written === name) return false
  const writtenLetters = letters(written.slice(written.lastIndexOf('/') + 1))
  const intended = letters(name)
  return editDistance(writtenLetters, intended, maxTypos(intended.length)) !== undefined
}
