/// Makes the spans of one process.
public final class Tracer: Sendable {}
