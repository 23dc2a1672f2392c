select rule, subject, dismissed, until from alert_mute
