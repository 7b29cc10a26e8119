export function withProgress<T>(text: string, work: Promise<T>): Promise<{ result: T; seconds: string }>;
