// The library exports this module, so programs that use the names of earlier releases must keep
// compiling. The aliases are not marked as deprecated, because some builds treat warnings as errors.

/// The earlier name of `TimeSpan`.
public typealias Timeout = TimeSpan
