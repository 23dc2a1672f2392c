select rule, enabled, threshold from alert_rule
