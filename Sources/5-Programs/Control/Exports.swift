// Nearly every command uses `Problem` and the field values of this module.
@_exported public import JobFiles

/// Hides the type of the same name in `APISchema`.
package typealias MessageType = JobFiles.MessageType
