import Messages

extension Job {
  /// The warning for forms that edit a job from a file, or its schedules. Nil if it has no owner.
  var overwriteWarning: HTML? {
    guard !owner.isEmpty else { return nil }
    return """
      <b>The next <code>clusterctl job apply</code> overwrites changes that you make here.</b> This \
      job is defined in the files of the owner <code>\(owner)</code>. To make a lasting change, edit \
      those files.
      """
  }
}
