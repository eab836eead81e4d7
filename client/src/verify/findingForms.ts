// The forms of the files in which a home saves a finding (light-clients 5.4).
export const FORK_FORM = 'busbar/fork/1';
export const AUDIT_FORM = 'busbar/audit/1';
