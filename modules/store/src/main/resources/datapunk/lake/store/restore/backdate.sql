update removal_log set at = 'epoch'
