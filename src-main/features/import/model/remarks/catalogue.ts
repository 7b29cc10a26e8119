import { FILE_REMARKS } from '../files/remarks.ts';
import { ASYNCAPI_REMARKS } from '../formats/asyncapi/remarks.ts';
import { DESIGN_REMARKS } from '../formats/design/remarks.ts';
import { EVENT_CATALOG_REMARKS } from '../formats/event-catalog/remarks.ts';
import { JSON_CONFIG_REMARKS } from '../formats/json-config/remarks.ts';
import { KAFKA_REMARKS } from '../formats/kafka/remarks.ts';
import { LIST_REMARKS } from '../formats/list/remarks.ts';
import { MOSQUITTO_REMARKS } from '../formats/mosquitto/remarks.ts';
import { NACK_REMARKS } from '../formats/nack/remarks.ts';
import { NAMED_VALUES_REMARKS } from '../formats/named-values/remarks.ts';
import { PAGE_REMARKS } from '../formats/page/remarks.ts';
import { PRINTED_INFO_REMARKS } from '../formats/printed-info/remarks.ts';
import { RABBITMQ_REMARKS } from '../formats/rabbitmq/remarks.ts';
import { SERVER_CONF_REMARKS } from '../formats/server-conf/remarks.ts';
import { SHELL_REMARKS } from '../formats/shell/remarks.ts';
import { SOURCE_CODE_REMARKS } from '../formats/source-code/remarks.ts';
import { TABLE_REMARKS } from '../formats/table/remarks.ts';
import { TERRAFORM_REMARKS } from '../formats/terraform/remarks.ts';
import { MERGE_REMARKS } from '../merge/remarks.ts';
import { VALUE_REMARKS } from '../values/remarks.ts';
import { COMMON_REMARKS } from './common.ts';

/** The gravity and the sentence of each remark, by its code. */
export const CATALOGUE = {
  ...COMMON_REMARKS,
  ...FILE_REMARKS,
  ...MERGE_REMARKS,
  ...VALUE_REMARKS,
  ...ASYNCAPI_REMARKS,
  ...DESIGN_REMARKS,
  ...EVENT_CATALOG_REMARKS,
  ...JSON_CONFIG_REMARKS,
  ...KAFKA_REMARKS,
  ...LIST_REMARKS,
  ...MOSQUITTO_REMARKS,
  ...NACK_REMARKS,
  ...NAMED_VALUES_REMARKS,
  ...PAGE_REMARKS,
  ...PRINTED_INFO_REMARKS,
  ...RABBITMQ_REMARKS,
  ...SERVER_CONF_REMARKS,
  ...SHELL_REMARKS,
  ...SOURCE_CODE_REMARKS,
  ...TABLE_REMARKS,
  ...TERRAFORM_REMARKS,
};
