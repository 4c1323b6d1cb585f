// Nearly every command uses `Problem` and the field values of this module.
@_exported public import JobFiles

/// Hides the type of the same name in `MessageSchema`.
package typealias MessageType = JobFiles.MessageType
