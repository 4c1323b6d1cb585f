// Requests, responses and their values are part of this library's interface.
@_exported public import Messages
@_exported public import Units
