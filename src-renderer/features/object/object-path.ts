/**
 * Returns the path of a bucket, such as `/objects/assets`. `objectPath` appends an object's name as one encoded
 * segment, because the name can contain slashes.
 */
export function bucketPath(bucket: string): string {
  return `/objects/${encodeURIComponent(bucket)}`;
}

export function objectPath(bucket: string, name: string): string {
  return `${bucketPath(bucket)}/${encodeURIComponent(name)}`;
}
