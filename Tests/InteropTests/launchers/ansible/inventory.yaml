# ansible-core 2.19 printed list.json for `ansible-inventory -i inventory.yaml --list`.
all:
  vars: {ansible_user: deploy}
  hosts:
    lone.example.com:
  children:
    production:
      vars: {ansible_port: 2222}
      children:
        web:
          hosts:
            web[1:2]:
            web3: {ansible_host: 192.0.2.3, ansible_become: true, ansible_ssh_private_key_file: ~/.ssh/web}
        DB_servers:
          vars: {ansible_port: 22}
          hosts:
            db1:
              ansible_host: !unsafe 2001:db8::1
              ansible_become: "yes"
              ansible_become_user: postgres
              ansible_password: hunter2
              ansible_ssh_common_args: -o ProxyJump=admin@gate.example.com:2200 -o Compression=yes
              ansible_become_password: !vault |
                $ANSIBLE_VAULT;1.1;AES256
                3132
    unusable:
      hosts:
        windows: {ansible_connection: winrm}
        template: {ansible_host: "{{ address }}"}
        option: {ansible_host: -oBatchMode=no}
        shell: {ansible_user: "a; echo b"}
        proxy: {ansible_ssh_common_args: "-o ProxyCommand='nc %h %p'"}
        su: {ansible_become: true, ansible_become_method: su}
    empty:
